{{- if .Values.demos.enabled }}
{{- $connectString := include "roster.applicationConnectString" $ }}
{{- $bikesvc := include "roster.demoBikesvc" $ }}
{{- include "roster.application" (dict "root" $ "part" "demo-bikesvc" "port" 8790 "values" .Values.demos.bikesvc "environment" $bikesvc "connectString" $connectString "https" "caller") }}
---
{{- $consumer := printf "%s\n%s" (include "roster.serviceNames" (list $ "demo-consumer")) (include "roster.ensembleClient" $) }}
{{ include "roster.application" (dict "root" $ "part" "demo-consumer" "port" 8780 "values" .Values.demos.consumer "environment" $consumer "connectString" $connectString) }}
{{- end }}
{{- define "roster.demoBikesvc" -}}
{{ include "roster.serviceNames" (list $ "demo-bikesvc") }}
# Where the others call it.
- name: SPRING_CLOUD_ZOOKEEPER_DISCOVERY_INSTANCEHOST
  valueFrom:
    fieldRef:
      fieldPath: status.podIP
- name: ROSTER_LOCKS_CLIENT_URLS
  value: {{ include "roster.url" (list $ "lock-service" 8770) }}
{{- if include "roster.https" $ }}
- name: ROSTER_LOCKS_CLIENT_SSL_BUNDLE
  value: http
{{- end }}
{{ include "roster.secretVariable" (list "ROSTER_LOCKS_CLIENT_TOKEN" (include "roster.accessSecret" $) "client") }}
{{- include "roster.ensembleClient" $ }}
{{- end }}
{{/* Who asks nobody for credentials answers to names that it is told, of (list $ "demo-consumer"). */}}
{{- define "roster.serviceNames" -}}
{{- $name := include "roster.name" . -}}
{{- $root := index . 0 -}}
{{- $namespace := $root.Release.Namespace -}}
- name: ROSTER_ACCESS_ALLOWEDHOSTS
  value: {{ printf "%s,%s.%s,%s.%s.svc,%s.%s.svc.%s" $name $name $namespace $name $namespace $name $namespace $root.Values.clusterDomain }}
{{- end }}
