{{- /*
The Secrets are generated once, and an upgrade keeps the values that are in the cluster. "helm template" and a dry run
cannot read the cluster, so they show new values each time.
The Secrets remain after "helm uninstall", because the volumes remain, and the znodes on them belong to these users.
*/}}
{{- $used := list (include "roster.accessSecret" .) }}
{{- if not .Values.access.existingSecret }}
{{- $name := include "roster.accessSecret" . }}
{{- $known := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
{{ include "roster.secretHead" (dict "root" $ "name" $name "part" "access") }}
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
{{- if include "roster.tls" (dict "root" . "atLeast" "offered") }}
{{- include "roster.checkTlsSecrets" . }}
{{- $members := include "roster.hostNames" (dict "root" . "part" "zookeeper") | splitList " " }}
{{- range $part := list "zookeeper-headless" "observer" }}
{{- range include "roster.hostNames" (dict "root" $ "part" $part) | splitList " " }}
{{- $members = append $members (printf "*.%s" .) }}
{{- end }}
{{- end }}
{{- $registryHosts := include "roster.hostNames" (dict "root" . "part" "registry-server") | splitList " " }}
{{- $lockHosts := include "roster.hostNames" (dict "root" . "part" "lock-service") | splitList " " }}
{{- $hostsByKind := dict
  "zookeeper" $members
  "http" (concat $registryHosts $lockHosts (list "localhost"))
  "services" (list "roster")
  "applications" (list "applications") }}
{{- /* Each kind has its own issuer, because ZooKeeper accepts any certificate of the members' issuer as a member. */}}
{{- range $kind, $hosts := $hostsByKind }}
{{- $name := include "roster.tlsSecret" (dict "root" $ "kind" $kind) }}
{{- $used = append $used $name }}
{{- if and $name (not (include "roster.existingTlsSecret" (dict "root" $ "kind" $kind))) }}
{{- if eq $kind "zookeeper" }}{{ include "roster.checkMemberNames" $ }}{{ end }}
{{ include "roster.certificates" (dict
  "root" $
  "name" $name
  "issuer" (printf "Roster %s" $kind)
  "hosts" $hosts
  "addresses" (eq $kind "http" | ternary (list "127.0.0.1") list)) }}
---
{{- end }}
{{- end }}
{{- end }}
{{- include "roster.checkEnsembleAccess" . }}
{{- $usesPasswords := and .Values.ensembleAccess.enabled (not .Values.ensembleAccess.byCertificate) }}
{{- if $usesPasswords }}
{{- $used = append $used (include "roster.ensembleSecret" .) }}
{{- end }}
{{- if include "roster.loginStage" . }}
{{- $name := include "roster.loginSecret" . }}
{{- $used = append $used $name }}
{{- if not .Values.zookeeper.login.existingSecret }}
{{- $known := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
{{ include "roster.secretHead" (dict "root" $ "name" $name "part" "members") }}
type: Opaque
stringData:
  password: {{ index $known "password" | default "" | b64dec | default (randAlphaNum 40) | quote }}
---
{{- end }}
{{- end }}
{{- range list "access" "members" "zookeeper" "zookeeper-tls" "http-tls" "services-tls" "applications-tls" }}
{{- $name := include "roster.secretName" (dict "root" $ "suffix" .) }}
{{- if not (has $name $used) }}
{{- include "roster.unusedSecret" (dict "root" $ "name" $name "part" (hasSuffix "-tls" . | ternary "tls" .)) }}
{{- end }}
{{- end }}
{{- if and $usesPasswords (not .Values.ensembleAccess.existingSecret) }}
{{- $name := include "roster.ensembleSecret" . }}
{{- $known := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
{{ include "roster.secretHead" (dict "root" $ "name" $name "part" "zookeeper") }}
type: Opaque
stringData:
  username: {{ index $known "username" | default "" | b64dec | default "roster" | quote }}
  password: {{ index $known "password" | default "" | b64dec | default (randAlphaNum 40) | quote }}
  client-username: {{ index $known "client-username" | default "" | b64dec | default "client" | quote }}
  client-password: {{ index $known "client-password" | default "" | b64dec | default (randAlphaNum 40) | quote }}
{{- end }}
