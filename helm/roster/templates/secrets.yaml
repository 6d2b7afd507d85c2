{{- /*
Made once: what stands in the cluster is kept. "helm template" and a dry run see no cluster, and show other values each time.
They stay after an uninstallation, because the volumes do, and the znodes on them belong to these users.
*/}}
{{- $used := list (include "roster.accessSecret" .) }}
{{- if not .Values.access.existingSecret }}
{{- $name := include "roster.accessSecret" . }}
{{- $known := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
{{ include "roster.secretHead" (list $ $name "access") }}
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
{{- $used = append $used $name }}
{{- if and $name (not (include "roster.existingTlsSecret" (list $ $kind))) }}
{{- if eq $kind "zookeeper" }}{{ include "roster.checkMemberNames" $ }}{{ end }}
{{ include "roster.certificates" (dict "root" $ "name" $name "issuer" (printf "Roster %s" $kind) "hosts" $hosts "addresses" (eq $kind "http" | ternary (list "127.0.0.1") list)) }}
---
{{- end }}
{{- end }}
{{- end }}
{{- include "roster.checkEnsembleAccess" . }}
{{- if and .Values.ensembleAccess.enabled (not .Values.ensembleAccess.byCertificate) }}
{{- $used = append $used (include "roster.ensembleSecret" .) }}
{{- end }}
{{- range list "access" "zookeeper" "zookeeper-tls" "http-tls" "services-tls" "applications-tls" }}
{{- $name := include "roster.secretName" (list $ .) }}
{{- if not (has $name $used) }}
{{- include "roster.unusedSecret" (list $ $name (hasSuffix "-tls" . | ternary "tls" .)) }}
{{- end }}
{{- end }}
{{- if and .Values.ensembleAccess.enabled (not .Values.ensembleAccess.existingSecret) (not .Values.ensembleAccess.byCertificate) }}
{{- $name := include "roster.ensembleSecret" . }}
{{- $known := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
{{ include "roster.secretHead" (list $ $name "zookeeper") }}
type: Opaque
stringData:
  username: {{ index $known "username" | default "" | b64dec | default "roster" | quote }}
  password: {{ index $known "password" | default "" | b64dec | default (randAlphaNum 40) | quote }}
  client-username: {{ index $known "client-username" | default "" | b64dec | default "client" | quote }}
  client-password: {{ index $known "client-password" | default "" | b64dec | default (randAlphaNum 40) | quote }}
{{- end }}
