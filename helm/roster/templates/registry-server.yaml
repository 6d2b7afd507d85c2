{{- define "roster.registryEnvironment" -}}
{{ include "roster.callers" $ }}
{{ include "roster.signIn" $ }}
{{ include "roster.ensembleService" $ }}
{{- if .Values.access.showValuesToViewers }}
- name: ROSTER_CONFIG_SHOWVALUESTOVIEWERS
  value: "true"
{{- end }}
{{- if not .Values.externalEnsemble.connectString }}
- name: ROSTER_ZOOKEEPER_OWNENSEMBLE
  value: "true"
{{- end }}
{{- with include "roster.observers" $ }}
- name: ROSTER_ENSEMBLE_OBSERVERS
  value: {{ . }}
{{- end }}
- name: ROSTER_CONSOLE_LOCKSERVICE
  value: {{ include "roster.url" (dict "root" $ "part" "lock-service" "port" 8770) }}
{{- if include "roster.https" $ }}
- name: ROSTER_CONSOLE_LOCKSERVICESSLBUNDLE
  value: http
{{- end }}
{{- end }}
{{- $environment := include "roster.registryEnvironment" $ }}
{{- include "roster.application" (dict
  "root" $
  "part" "registry-server"
  "port" 8760
  "values" .Values.registryServer
  "environment" $environment
  "https" "server") }}
{{ include "roster.routes" (dict
  "root" $
  "part" "registry-server"
  "port" 8760
  "key" "registryServer"
  "console" (list "/" "/assets" "/webjars")) }}
