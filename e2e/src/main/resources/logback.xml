<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.fabric8" level="WARN"/>
  <!-- Suppresses the warning that v1alpha1 is an unstable API version. -->
  <logger name="io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils" level="ERROR"/>
  <logger name="io.vertx" level="WARN"/>
  <logger name="io.netty" level="WARN"/>
  <!-- The Kafka client warns of every connection attempt while a broker starts. -->
  <logger name="org.apache.kafka" level="ERROR"/>
  <root level="INFO">
    <appender-ref ref="console"/>
  </root>
</configuration>
