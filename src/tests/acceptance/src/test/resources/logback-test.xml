<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{30} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Members that are stopped and connections that are cut are what these tests are about. -->
  <logger name="org.apache.zookeeper" level="${acceptance.zookeeper-log:-off}"/>
  <logger name="org.apache.curator" level="off"/>
  <!-- Clients of a lock service under faults tell of each. -->
  <logger name="io.roster.locks.client" level="error"/>
  <!-- How many requests were made during each fault. -->
  <logger name="io.roster.acceptance" level="info"/>
  <root level="warn">
    <appender-ref ref="console"/>
  </root>
</configuration>
