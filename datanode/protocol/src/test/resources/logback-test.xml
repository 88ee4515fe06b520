<!-- Takes precedence over the logback.xml in the jar of Eclipse Tahu, also in integration-test. -->
<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{24} %msg%n</pattern></encoder>
  </appender>
  <root level="${sluice.log.level:-WARN}"><appender-ref ref="STDERR"/></root>
</configuration>
