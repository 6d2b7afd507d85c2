<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} [%thread] %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.roster" level="INFO"/>
  <!-- The tests make tens of thousands of these lines. -->
  <logger name="io.roster.locks.audit" level="INFO" additivity="false"/>
  <root level="ERROR">
    <appender-ref ref="console"/>
  </root>
  <logger name="io.roster.locks.replica.FloorKeeper" level="ERROR"/>
  <logger name="io.roster.locks.replica.FloorClock" level="ERROR"/>
</configuration>
