{{- if .Values.demos.enabled }}
{{- $connectString := include "roster.applicationConnectString" $ }}
{{- $bikesvc := include "roster.demoBikesvc" $ }}
{{- include "roster.application" (dict
  "root" $
  "part" "demo-bikesvc"
  "port" 8790
  "values" .Values.demos.bikesvc
  "environment" $bikesvc
  "connectString" $connectString
  "https" "caller") }}
---
{{- $allowedHosts := include "roster.serviceNames" (dict "root" $ "part" "demo-consumer") }}
{{- $consumer := printf "%s\n%s" $allowedHosts (include "roster.ensembleClient" $) }}
{{ include "roster.application" (dict
  "root" $
  "part" "demo-consumer"
  "port" 8780
  "values" .Values.demos.consumer
  "environment" $consumer
  "connectString" $connectString) }}
{{- end }}
{{- define "roster.demoBikesvc" -}}
{{ include "roster.serviceNames" (dict "root" $ "part" "demo-bikesvc") }}
# The address at which other applications call this instance.
- name: SPRING_CLOUD_ZOOKEEPER_DISCOVERY_INSTANCEHOST
  valueFrom:
    fieldRef:
      fieldPath: status.podIP
- name: ROSTER_LOCKS_CLIENT_URLS
  value: {{ include "roster.url" (dict "root" $ "part" "lock-service" "port" 8770) }}
{{- if include "roster.https" $ }}
- name: ROSTER_LOCKS_CLIENT_SSL_BUNDLE
  value: http
{{- end }}
{{ include "roster.secretVariable" (dict
  "name" "ROSTER_LOCKS_CLIENT_TOKEN" "secret" (include "roster.accessSecret" $) "key" "client") }}
{{- include "roster.ensembleClient" $ }}
{{- end }}
{{/*
Renders the allowed host names. An application without authentication accepts requests only for these names.
Arguments: root, part.
*/}}
{{- define "roster.serviceNames" -}}
- name: ROSTER_ACCESS_ALLOWEDHOSTS
  value: {{ include "roster.hostNames" . | replace " " "," }}
{{- end }}
