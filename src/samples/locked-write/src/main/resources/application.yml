spring:
  application:
    name: invoices
  sql:
    init:
      mode: always
      schema-locations: classpath:io/roster/fencing/schema.sql,classpath:schema.sql
roster:
  locks:
    client:
      urls: http://lock-service:8770
