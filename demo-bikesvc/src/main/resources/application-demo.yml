# Use this profile to start another instance by hand. It shares the database of the running demo.
spring:
  datasource:
    url: jdbc:h2:file:~/.roster/demo/run/bikes;AUTO_SERVER=TRUE;WRITE_DELAY=0
