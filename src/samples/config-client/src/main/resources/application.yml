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
    import: "configserver:,zookeeper:"
roster:
  config:
    snapshot-file: /var/lib/trips/config.json
