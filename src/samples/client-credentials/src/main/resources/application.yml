spring.security.oauth2.client:
  registration.roster:
    client-id: reports
    client-secret: ${CLIENT_SECRET}
    authorization-grant-type: client_credentials
  provider.roster:
    token-uri: https://login.example.com/realms/company/protocol/openid-connect/token

roster.locks.client.urls: http://lock-service:8770
