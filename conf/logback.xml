<!-- Logs of a node, in the folder the launcher names. Re-read by itself when changed. Rotated at 20 MB, a week kept,
     at most 500 MB each. sync.log tells the story of the pipes alone. -->
<configuration scan="true" scanPeriod="30 seconds">
  <property name="LOGS" value="${sluice.logs:-logs}"/>
  <property name="LINE" value="%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{30} - %msg%n"/>

  <appender name="NODE" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${LOGS}/node.log</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy">
      <fileNamePattern>${LOGS}/node-%d{yyyy-MM-dd}.%i.log.gz</fileNamePattern>
      <maxFileSize>20MB</maxFileSize><maxHistory>7</maxHistory><totalSizeCap>500MB</totalSizeCap>
    </rollingPolicy>
    <encoder><pattern>${LINE}</pattern></encoder>
  </appender>

  <appender name="SYNC" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${LOGS}/sync.log</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy">
      <fileNamePattern>${LOGS}/sync-%d{yyyy-MM-dd}.%i.log.gz</fileNamePattern>
      <maxFileSize>20MB</maxFileSize><maxHistory>7</maxHistory><totalSizeCap>500MB</totalSizeCap>
    </rollingPolicy>
    <encoder><pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %msg%n</pattern></encoder>
  </appender>

  <!-- Who has changed access rights or pipes, or deleted data. These lines are also in node.log, but are kept longer here. -->
  <appender name="AUDIT" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${LOGS}/audit.log</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy">
      <fileNamePattern>${LOGS}/audit-%d{yyyy-MM}.%i.log.gz</fileNamePattern>
      <maxFileSize>20MB</maxFileSize><maxHistory>13</maxHistory><totalSizeCap>100MB</totalSizeCap>
    </rollingPolicy>
    <encoder><pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %msg%n</pattern></encoder>
  </appender>

  <!-- A copy of both logs on standard output. It is off unless the property is set, as it is in containers. -->
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter"><level>${sluice.console.level:-OFF}</level></filter>
    <encoder><pattern>${LINE}</pattern></encoder>
  </appender>

  <logger name="sync" level="INFO" additivity="false"><appender-ref ref="SYNC"/><appender-ref ref="CONSOLE"/></logger>
  <logger name="io.sluice" level="INFO"/>
  <logger name="io.sluice.audit" level="INFO"><appender-ref ref="AUDIT"/></logger>
  <root level="WARN"><appender-ref ref="NODE"/><appender-ref ref="CONSOLE"/></root>
</configuration>
