<configuration>
  <!-- Drops the Raft library's lines, one per group and attempt, about a member that is known to be unreachable. -->
  <turboFilter class="dev.tepui.storage.group.consensus.raft.transport.UnreachableMemberFilter"/>
  <!-- One line per event on standard output, as text or JSON. -->
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder class="ch.qos.logback.core.encoder.LayoutWrappingEncoder">
      <layout class="dev.tepui.storage.node.log.LogLayout">
        <format>${TEPUI_LOG_FORMAT:-text}</format>
        <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} %msg%n%rEx{12}</pattern>
      </layout>
    </encoder>
  </appender>
  <root level="${TEPUI_LOG_LEVEL:-INFO}">
    <appender-ref ref="STDOUT"/>
  </root>
  <!-- Audit records are JSON in both formats. INFO logs table operations and denials, and DEBUG adds items. -->
  <appender name="AUDIT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%msg%n</pattern>
    </encoder>
  </appender>
  <logger name="audit" level="${TEPUI_AUDIT_LOG_LEVEL:-INFO}" additivity="false">
    <appender-ref ref="AUDIT"/>
  </logger>
  <!-- The Raft library logs every step of every group at INFO. -->
  <logger name="com.alipay" level="${TEPUI_RAFT_LOG_LEVEL:-WARN}"/>
  <!-- Warns of every group that has had no snapshot yet. -->
  <logger name="com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage" level="ERROR"/>
  <!-- Warns of every late response to a former leader. -->
  <logger name="com.alipay.sofa.jraft.util.ThreadId" level="ERROR"/>
  <!-- These log every retry as an error, and the object store reports the final one. -->
  <logger name="com.azure" level="OFF"/>
  <logger name="com.microsoft" level="OFF"/>
  <logger name="io.netty" level="WARN"/>
  <!-- Warns, with a stack trace, when a handshake fails on a connection that is closed already. -->
  <logger name="io.netty.channel.DefaultChannelPipeline" level="ERROR"/>
  <logger name="io.vertx" level="WARN"/>
  <!-- The Kafka client logs its settings, user names and every failed connection. Sinks report their own failures. -->
  <logger name="org.apache.kafka" level="OFF"/>
</configuration>
