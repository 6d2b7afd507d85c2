spring:
  application:
    name: billing
roster:
  locks:
    client:
      urls: http://lock-service:8770
