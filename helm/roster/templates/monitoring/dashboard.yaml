{{- if .Values.monitoring.dashboard }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "roster.name" (dict "root" $ "part" "roster-dashboard") }}
  labels: {{- include "roster.monitoringLabels" (dict "root" $ "part" "roster-dashboard") | nindent 4 }}
    grafana_dashboard: "1"
data:
  roster.json: |
    {{- .Files.Get "files/dashboard.json" | nindent 4 }}
{{- end }}
