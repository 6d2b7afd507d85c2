# Replaces the application's file in tests. They run without a Config Server, so only here is its import optional.
spring:
  application:
    name: trips
  cloud:
    zookeeper:
      connect-string: zk-1:2181,zk-2:2181,zk-3:2181
    config:
      discovery:
        enabled: true
  config:
    import: "optional:configserver:,zookeeper:"
roster:
  config:
    snapshot-file: /var/lib/trips/config.json
