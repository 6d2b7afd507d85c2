# An example of a configuration of Prometheus for Roster. The rules select the jobs by their names.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - roster-rules.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["localhost:9093"]

scrape_configs:
  # All machines that run roster.jar.
  - job_name: roster
    metrics_path: /actuator/prometheus
    authorization:
      credentials_file: roster.key
    static_configs:
      - targets: ["roster-1:8760", "roster-2:8760", "roster-3:8760"]
    # With HTTPS, remove these comment signs. For roster.embedded.tls-secret, copy /var/lib/roster/ca.crt.
    #scheme: https
    #tls_config:
    #  ca_file: roster-ca.crt

  # If the two servers are separate processes, as with Docker Compose, use these jobs instead.
  #- job_name: roster-registry-server
  #  metrics_path: /actuator/prometheus
  #  authorization:
  #    credentials_file: roster.key
  #  static_configs:
  #    - targets: ["127.0.0.1:8760"]
  #- job_name: roster-lock-service
  #  metrics_path: /actuator/prometheus
  #  authorization:
  #    credentials_file: roster.key
  #  static_configs:
  #    - targets: ["127.0.0.1:8770"]
