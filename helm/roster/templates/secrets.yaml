{{- /*
Made once: what stands in the cluster is kept. "helm template" and a dry run see no cluster, and show other values each time.
They stay after an uninstallation, because the volumes do, and the znodes on them belong to these users.
*/}}
{{- if not .Values.access.existingSecret }}
{{- $name := include "roster.accessSecret" . }}
{{- $known := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "roster.labels" (list $ "access") | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
type: Opaque
stringData:
  {{- range $role := list "operator" "client" "viewer" }}
  {{- $key := index $known $role | default "" | b64dec | default (printf "rk_%s" (randAlphaNum 40)) }}
  {{ $role }}: {{ $key | quote }}
  {{ $role }}-hash: {{ $key | sha256sum }}
  {{- end }}
  session-key: {{ index $known "session-key" | default "" | b64dec | default (randAlphaNum 40) | quote }}
---
{{- end }}
{{- if include "roster.tls" (list . "offered") }}
{{- include "roster.checkTlsSecrets" . }}
{{- $members := include "roster.hostNames" (list . "zookeeper") | splitList " " }}
{{- range $part := list "zookeeper-headless" "observer" }}
{{- range include "roster.hostNames" (list $ $part) | splitList " " }}
{{- $members = append $members (printf "*.%s" .) }}
{{- end }}
{{- end }}
{{- $http := printf "%s %s localhost" (include "roster.hostNames" (list . "registry-server")) (include "roster.hostNames" (list . "lock-service")) | splitList " " }}
{{- /* Each has an issuer of its own: ZooKeeper takes each certificate of its issuer for that of a member. */}}
{{- range $kind, $hosts := dict "zookeeper" $members "http" $http "services" (list "roster") "applications" (list "applications") }}
{{- $name := include "roster.tlsSecret" (list $ $kind) }}
{{- if and $name (not (include "roster.existingTlsSecret" (list $ $kind))) }}
{{ include "roster.certificates" (dict "root" $ "name" $name "issuer" (printf "Roster %s" $kind) "hosts" $hosts "addresses" (eq $kind "http" | ternary (list "127.0.0.1") list)) }}
---
{{- end }}
{{- end }}
{{- end }}
{{- include "roster.checkEnsembleAccess" . }}
{{- if and .Values.ensembleAccess.enabled (not .Values.ensembleAccess.existingSecret) (not .Values.ensembleAccess.byCertificate) }}
{{- $name := include "roster.ensembleSecret" . }}
{{- $known := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "roster.labels" (list $ "zookeeper") | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
type: Opaque
stringData:
  username: {{ index $known "username" | default "" | b64dec | default "roster" | quote }}
  password: {{ index $known "password" | default "" | b64dec | default (randAlphaNum 40) | quote }}
  client-username: {{ index $known "client-username" | default "" | b64dec | default "client" | quote }}
  client-password: {{ index $known "client-password" | default "" | b64dec | default (randAlphaNum 40) | quote }}
{{- end }}
