spring:
  application:
    name: invoices
  sql:
    init:
      # Only for the embedded database. In a real database, create the tables by a migration.
      schema-locations: classpath:io/roster/fencing/schema.sql,classpath:schema.sql
roster:
  locks:
    client:
      urls: http://lock-service:8770
