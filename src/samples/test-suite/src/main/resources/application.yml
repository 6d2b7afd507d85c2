spring:
  application:
    name: billing
  config:
    import: zookeeper:${ZOOKEEPER:zookeeper:2281}
  cloud:
    zookeeper:
      connect-string: ${ZOOKEEPER:zookeeper:2281}
  datasource:
    url: jdbc:h2:mem:billing;DB_CLOSE_DELAY=-1
  sql:
    init:
      schema-locations: classpath:io/roster/fencing/schema.sql,classpath:schema.sql
  ssl:
    bundle:
      jks:
        roster:
          truststore:
            location: file:/etc/billing/roster-ca.p12
roster:
  config:
    snapshot-file: /var/lib/billing/config.json
  zookeeper:
    username: billing
    password: ${ZOOKEEPER_PASSWORD}
    ssl:
      bundle: roster
  locks:
    client:
      urls: https://${LOCK_SERVICE:lock-service:8770}
      token: ${LOCK_TOKEN}
      ssl:
        bundle: roster
    leader-election:
      locks: billing
