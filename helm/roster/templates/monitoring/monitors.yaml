{{- if .Values.monitoring.serviceMonitor }}
{{- range list "registry-server" "lock-service" }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "roster.name" (dict "root" $ "part" .) }}
  labels: {{- include "roster.monitoringLabels" (dict "root" $ "part" .) | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "roster.selector" (dict "root" $ "part" .) | nindent 6 }}
  targetLabels: [app.kubernetes.io/name, app.kubernetes.io/instance]
  endpoints:
    - port: {{ include "roster.scheme" $ }}
      path: /actuator/prometheus
      {{- if include "roster.https" $ }}
      scheme: https
      tlsConfig:
        # Prometheus connects to each pod's IP address, which the certificate does not contain.
        serverName: {{ include "roster.httpsHost" (dict "root" $ "part" .) }}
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
  name: {{ include "roster.name" (dict "root" $ "part" .) }}
  labels: {{- include "roster.monitoringLabels" (dict "root" $ "part" .) | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "roster.selector" (dict "root" $ "part" .) | nindent 6 }}
      # Selects only the headless Service. The members' other Service would duplicate every target.
      roster/headless: "true"
  targetLabels: [app.kubernetes.io/name, app.kubernetes.io/instance]
  endpoints:
    - port: metrics
      path: /metrics
      interval: 15s
{{- end }}
{{- end }}
{{- end }}
{{- /* Renders the labels of a monitoring object. Arguments: root, part. */}}
{{- define "roster.monitoringLabels" -}}
{{- include "roster.labels" . }}
{{- with .root.Values.monitoring.labels }}
{{ toYaml . }}
{{- end }}
{{- end }}
