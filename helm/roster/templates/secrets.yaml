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
{{- if and (include "roster.tlsMode" .) (not .Values.ensembleTls.existingSecret) }}
{{- if .Values.externalEnsemble.connectString }}
{{- fail "ensembleTls.existingSecret must name the Secret that has the ca.crt of your ensemble." }}
{{- end }}
{{- $names := include "roster.hostNames" (list . "zookeeper") | splitList " " }}
{{- range $part := list "zookeeper-headless" "observer" }}
{{- range include "roster.hostNames" (list $ $part) | splitList " " }}
{{- $names = append $names (printf "*.%s" .) }}
{{- end }}
{{- end }}
{{ include "roster.certificates" (dict "root" $ "name" (include "roster.tlsSecret" .) "issuer" "Roster" "hosts" $names) }}
---
{{- end }}
{{- if and (include "roster.https" .) (not .Values.httpTls.existingSecret) }}
{{- /* With an issuer of its own: ZooKeeper takes each certificate of its issuer for that of a member. */}}
{{- $names := printf "%s %s localhost" (include "roster.hostNames" (list . "registry-server")) (include "roster.hostNames" (list . "lock-service")) | splitList " " }}
{{ include "roster.certificates" (dict "root" $ "name" (include "roster.httpsSecret" .) "issuer" "Roster HTTP" "hosts" $names "addresses" (list "127.0.0.1")) }}
---
{{- end }}
{{- if and .Values.ensembleAccess.enabled (not .Values.ensembleAccess.existingSecret) }}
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
