{{- if .Values.monitoring.serviceMonitor }}
{{- range list "registry-server" "lock-service" }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "roster.name" (list $ .) }}
  labels: {{- include "roster.monitoringLabels" (list $ .) | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "roster.selector" (list $ .) | nindent 6 }}
  targetLabels: [app.kubernetes.io/name, app.kubernetes.io/instance]
  endpoints:
    - port: {{ include "roster.scheme" $ }}
      path: /actuator/prometheus
      {{- if include "roster.https" $ }}
      scheme: https
      tlsConfig:
        # Prometheus calls each pod by its address.
        serverName: {{ include "roster.httpsHost" (list $ .) }}
        ca:
          secret:
            name: {{ include "roster.httpsSecret" $ }}
            key: ca.crt
      {{- end }}
      interval: 15s
      authorization:
        type: Bearer
        credentials:
          name: {{ include "roster.accessSecret" $ }}
          key: viewer
{{- end }}
{{- if not .Values.externalEnsemble.connectString }}
{{- range ternary (list "zookeeper" "observer") (list "zookeeper") (ne (include "roster.observers" $) "") }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "roster.name" (list $ .) }}
  labels: {{- include "roster.monitoringLabels" (list $ .) | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "roster.selector" (list $ .) | nindent 6 }}
      # The other Service of the members would make every target twice.
      roster/headless: "true"
  targetLabels: [app.kubernetes.io/name, app.kubernetes.io/instance]
  endpoints:
    - port: metrics
      path: /metrics
      interval: 15s
{{- end }}
{{- end }}
{{- end }}
{{- define "roster.monitoringLabels" -}}
{{- include "roster.labels" . }}
{{- with (index . 0).Values.monitoring.labels }}
{{ toYaml . }}
{{- end }}
{{- end }}
