<configuration>
  <springProperty scope="context" name="SITE" source="log.site" defaultValue="none"/>
  <springProperty scope="context" name="SHARED" source="log.shared.text" defaultValue="none"/>
  <include resource="org/springframework/boot/logging/logback/defaults.xml"/>
  <include resource="org/springframework/boot/logging/logback/console-appender.xml"/>
  <root level="INFO">
    <appender-ref ref="CONSOLE"/>
  </root>
</configuration>
