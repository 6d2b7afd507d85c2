{{- $environment := printf "%s\n%s\n%s" (include "roster.callers" $) (include "roster.signIn" $) (include "roster.ensembleService" $) }}
{{- if and .Values.ensembleAccess.enabled (not .Values.externalEnsemble.connectString) }}
{{- $environment = printf "%s\n- name: ROSTER_ZOOKEEPER_OWNENSEMBLE\n  value: \"true\"" $environment }}
{{- end }}
{{- with include "roster.observers" $ }}
{{- $environment = printf "%s\n- name: ROSTER_ENSEMBLE_OBSERVERS\n  value: %s" $environment . }}
{{- end }}
{{- $environment = printf "%s\n- name: ROSTER_CONSOLE_LOCKSERVICE\n  value: %s" $environment (include "roster.url" (list $ "lock-service" 8770)) }}
{{- if include "roster.https" $ }}
{{- $environment = printf "%s\n- name: ROSTER_CONSOLE_LOCKSERVICESSLBUNDLE\n  value: http" $environment }}
{{- end }}
{{- include "roster.application" (dict "root" $ "part" "registry-server" "port" 8760 "values" .Values.registryServer "environment" $environment "https" "server") }}
{{ include "roster.ingress" (dict "root" $ "part" "registry-server" "values" .Values.registryServer.ingress "console" (list "/" "/assets" "/webjars")) }}
