{{/* The name of a Secret, of (list $ "access"): with the release's name even in the release "roster", others share its namespace. */}}
{{- define "roster.secretName" -}}
{{- $root := index . 0 -}}
{{ $root.Values.fullnameOverride | default $root.Release.Name | trunc 40 | trimSuffix "-" }}-{{ index . 1 }}
{{- end }}

{{- define "roster.accessSecret" -}}
{{ .Values.access.existingSecret | default (include "roster.secretName" (list . "access")) }}
{{- end }}

{{- define "roster.ensembleSecret" -}}
{{ .Values.ensembleAccess.existingSecret | default (include "roster.secretName" (list . "zookeeper")) }}
{{- end }}

{{/* A variable from a Secret, of (list "NAME" "secret" "key"). */}}
{{- define "roster.secretVariable" -}}
- name: {{ index . 0 }}
  valueFrom:
    secretKeyRef:
      name: {{ index . 1 }}
      key: {{ index . 2 }}
{{- end }}

{{/* Who may call a service. */}}
{{- define "roster.callers" -}}
{{- $root := . -}}
{{- range $i, $role := list "operator" "client" "viewer" }}
- name: ROSTER_ACCESS_APIKEYS_{{ $i }}_PRINCIPAL
  value: {{ $role }}
- name: ROSTER_ACCESS_APIKEYS_{{ $i }}_ROLE
  value: {{ $role }}
{{ include "roster.secretVariable" (list (printf "ROSTER_ACCESS_APIKEYS_%d_HASH" $i) (include "roster.accessSecret" $root) (printf "%s-hash" $role)) }}
{{- end }}
{{- range $i, $key := .Values.access.apiKeys }}
{{- $prefix := printf "ROSTER_ACCESS_APIKEYS_%d" (add 3 $i) }}
- name: {{ $prefix }}_PRINCIPAL
  value: {{ $key.principal | quote }}
- name: {{ $prefix }}_ROLE
  value: {{ $key.role }}
- name: {{ $prefix }}_HASH
  value: {{ $key.hash | quote }}
{{- end }}
{{- /* A further key where the Secret has one. The last one, because a list of properties has no gaps. */}}
{{- range list "principal" "role" "hash" }}
{{- $variable := printf "ROSTER_ACCESS_APIKEYS_%d_%s" (add 3 (len ($root.Values.access.apiKeys | default list))) (. | upper) }}
{{ include "roster.secretVariable" (list $variable (include "roster.accessSecret" $root) (printf "additional-%s" .)) }}
      optional: true
{{- end }}
{{- with .Values.access.jwt }}
{{- if .issuerUri }}
- name: SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_ISSUERURI
  value: {{ .issuerUri | quote }}
{{- with .audiences }}
- name: SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_AUDIENCES
  value: {{ join "," . | quote }}
{{- end }}
{{- end }}
{{- if or .issuerUri (include "roster.signIn" $root) }}
- name: ROSTER_ACCESS_JWT_ROLESCLAIM
  value: {{ .rolesClaim | quote }}
{{- range $role, $groups := .groups }}
{{- range $i, $group := $groups }}
- name: ROSTER_ACCESS_JWT_GROUPS_{{ $role | upper }}_{{ $i }}
  value: {{ $group | quote }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- if include "roster.signIn" . }}
{{ include "roster.secretVariable" (list "ROSTER_ACCESS_SESSION_KEY" (include "roster.accessSecret" .) "session-key") }}
{{- end }}
{{- end }}

{{/* Where people sign in to the console. */}}
{{- define "roster.signIn" -}}
{{- with .Values.access.signIn }}
{{- if .issuerUri }}
{{- $client := "SPRING_SECURITY_OAUTH2_CLIENT_REGISTRATION_LOGIN" }}
- name: SPRING_SECURITY_OAUTH2_CLIENT_PROVIDER_LOGIN_ISSUERURI
  value: {{ .issuerUri | quote }}
- name: {{ $client }}_CLIENTID
  value: {{ .clientId | quote }}
- name: {{ $client }}_CLIENTNAME
  value: {{ .name | quote }}
{{ include "roster.secretVariable" (list (printf "%s_CLIENTSECRET" $client) (required "access.signIn.secret must name a Secret with the key client-secret." .secret) "client-secret") }}
{{- end }}
{{- end }}
{{- end }}

{{/* The ensemble's user of Roster's own services, who are the applications' user besides. */}}
{{- define "roster.ensembleService" -}}
{{- if .Values.ensembleAccess.byCertificate }}
- name: ROSTER_ZOOKEEPER_USERNAME
  value: CN=roster
- name: ROSTER_ZOOKEEPER_CLIENTS_0_USERNAME
  value: CN=applications
{{- else if .Values.ensembleAccess.enabled }}
{{- $secret := include "roster.ensembleSecret" . }}
{{ include "roster.secretVariable" (list "ROSTER_ZOOKEEPER_USERNAME" $secret "username") }}
{{ include "roster.secretVariable" (list "ROSTER_ZOOKEEPER_PASSWORD" $secret "password") }}
{{ include "roster.secretVariable" (list "ROSTER_ZOOKEEPER_CLIENTS_0_USERNAME" $secret "client-username") }}
{{ include "roster.secretVariable" (list "ROSTER_ZOOKEEPER_CLIENTS_0_PASSWORD" $secret "client-password") }}
{{- include "roster.whileReplaced" (list "ROSTER_ZOOKEEPER_ADDITIONAL_0" $secret "additional") }}
{{- include "roster.whileReplaced" (list "ROSTER_ZOOKEEPER_CLIENTS_1" $secret "client-additional") }}
{{- end }}
{{- end }}

{{/* The ensemble's user of applications. */}}
{{- define "roster.ensembleClient" -}}
{{- if .Values.ensembleAccess.byCertificate }}
- name: ROSTER_ZOOKEEPER_USERNAME
  value: CN=applications
- name: ROSTER_ZOOKEEPER_ACL_0
  value: x509:CN=roster:cdrwa
{{- else if .Values.ensembleAccess.enabled }}
{{- $secret := include "roster.ensembleSecret" . }}
{{ include "roster.secretVariable" (list "ROSTER_ZOOKEEPER_USERNAME" $secret "client-username") }}
{{ include "roster.secretVariable" (list "ROSTER_ZOOKEEPER_PASSWORD" $secret "client-password") }}
{{- include "roster.whileReplaced" (list "ROSTER_ZOOKEEPER_ADDITIONAL_0" $secret "client-additional") }}
{{- end }}
{{- end }}

{{/* Refuses values that contradict each other, and a change between passwords and certificates: the znodes belong to the old users. */}}
{{- define "roster.checkEnsembleAccess" -}}
{{- $access := .Values.ensembleAccess -}}
{{- if $access.byCertificate -}}
{{- if not (include "roster.tls" (list . "mutual")) -}}
{{- fail (printf "ensembleAccess.byCertificate needs tls.mode \"mutual\", and it is %q." (include "roster.tlsMode" .)) -}}
{{- else if not $access.enabled -}}
{{- fail "ensembleAccess.byCertificate needs ensembleAccess.enabled." -}}
{{- else if $access.existingSecret -}}
{{- fail "ensembleAccess.byCertificate uses no passwords. Remove ensembleAccess.existingSecret." -}}
{{- end -}}
{{- end -}}
{{- if .Release.IsUpgrade -}}
{{- with (lookup "apps/v1" "Deployment" .Release.Namespace (include "roster.name" (list . "registry-server"))).spec -}}
{{- range (first .template.spec.containers).env -}}
{{- if and (eq .name "ROSTER_ZOOKEEPER_USERNAME") (ne (eq (.value | default "") "CN=roster") ($access.byCertificate | default false)) -}}
{{- fail "ensembleAccess.byCertificate cannot change in a running installation: the znodes belong to its present users. Keep the value, or install anew with empty volumes." -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* A second user, of (list "VARIABLE" "secret" "additional"), where the Secret has one. */}}
{{- define "roster.whileReplaced" }}
{{- range list "username" "password" }}
{{ include "roster.secretVariable" (list (printf "%s_%s" (index $ 0) (. | upper)) (index $ 1) (printf "%s-%s" (index $ 2) .)) }}
      optional: true
{{- end }}
{{- end }}
