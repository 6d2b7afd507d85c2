{{- if .Values.externalEnsemble.connectString }}
{{- include "roster.checkOpenPort" $ }}
{{- end }}
{{- $environment := printf "%s\n%s" (include "roster.callers" $) (include "roster.ensembleService" $) }}
{{- include "roster.application" (dict
  "root" $
  "part" "lock-service"
  "port" 8770
  "values" .Values.lockService
  "environment" $environment
  "https" "server") }}
{{ include "roster.routes" (dict "root" $ "part" "lock-service" "port" 8770 "key" "lockService") }}
