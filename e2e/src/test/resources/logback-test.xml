<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.fabric8" level="WARN"/>
  <!-- Says at every first use that v1alpha1 is not stable. -->
  <logger name="io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils" level="ERROR"/>
  <logger name="io.vertx" level="WARN"/>
  <logger name="io.netty" level="WARN"/>
  <!-- The Kinesis Client Library and its adapter tell every step, and every request that fails while members are down. -->
  <logger name="software.amazon.kinesis" level="${kcl.log:-OFF}"/>
  <logger name="com.amazonaws" level="${kcl.log:-OFF}"/>
  <!-- The Kafka client warns of every connection attempt while a broker starts. -->
  <logger name="org.apache.kafka" level="ERROR"/>
  <root level="INFO">
    <appender-ref ref="console"/>
  </root>
</configuration>
