{{/*
Returns the name of a Secret. The name has a prefix even in the release "roster", because other software may share the
namespace.
Arguments: root, suffix (such as "access").
*/}}
{{- define "roster.secretName" -}}
{{ .root.Values.fullnameOverride | default .root.Release.Name | trunc 40 | trimSuffix "-" }}-{{ .suffix }}
{{- end }}

{{- define "roster.accessSecret" -}}
{{ .Values.access.existingSecret | default (include "roster.secretName" (dict "root" . "suffix" "access")) }}
{{- end }}

{{- define "roster.ensembleSecret" -}}
{{ .Values.ensembleAccess.existingSecret | default (include "roster.secretName" (dict "root" . "suffix" "zookeeper")) }}
{{- end }}

{{/* Renders an environment variable that is read from a Secret. Arguments: name, secret, key. */}}
{{- define "roster.secretVariable" -}}
- name: {{ .name }}
  valueFrom:
    secretKeyRef:
      name: {{ .secret }}
      key: {{ .key }}
{{- end }}

{{/* Renders the environment variables that define who may call registry-server and lock-service. */}}
{{- define "roster.callers" -}}
{{- $root := . -}}
{{- $secret := include "roster.accessSecret" . -}}
{{- range $i, $role := list "operator" "client" "viewer" }}
- name: ROSTER_ACCESS_APIKEYS_{{ $i }}_PRINCIPAL
  value: {{ $role }}
- name: ROSTER_ACCESS_APIKEYS_{{ $i }}_ROLE
  value: {{ $role }}
{{- $variable := printf "ROSTER_ACCESS_APIKEYS_%d_HASH" $i }}
{{ include "roster.secretVariable" (dict "name" $variable "secret" $secret "key" (printf "%s-hash" $role)) }}
{{- end }}
{{- range $i, $key := .Values.access.apiKeys }}
{{- $prefix := printf "ROSTER_ACCESS_APIKEYS_%d" (add 3 $i) }}
- name: {{ $prefix }}_PRINCIPAL
  value: {{ $key.principal | quote }}
- name: {{ $prefix }}_ROLE
  value: {{ $key.role }}
- name: {{ $prefix }}_HASH
  value: {{ $key.hash | quote }}
{{- with $key.applications }}
- name: {{ $prefix }}_APPLICATIONS
  value: {{ join "," . | quote }}
{{- end }}
{{- end }}
{{- /* The Secret's optional additional key comes last, because a list of properties must have no gaps. */}}
{{- $lastIndex := add 3 (len (.Values.access.apiKeys | default list)) }}
{{- range $field := list "principal" "role" "hash" }}
{{- $variable := printf "ROSTER_ACCESS_APIKEYS_%d_%s" $lastIndex (upper $field) }}
{{ include "roster.secretVariable" (dict "name" $variable "secret" $secret "key" (printf "additional-%s" $field)) }}
      optional: true
{{- end }}
{{- with .Values.access.jwt }}
{{- if .issuerUri }}
- name: SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_ISSUERURI
  value: {{ .issuerUri | quote }}
{{- if not .audiences }}
{{- fail (cat
  "access.jwt.issuerUri is set, and access.jwt.audiences is empty: Roster would accept the tokens of other services."
  "Set access.jwt.audiences to the \"aud\" claim of the tokens that are issued for Roster.") }}
{{- end }}
- name: SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_AUDIENCES
  value: {{ join "," .audiences | quote }}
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
{{- range $i, $grant := .grants }}
- name: ROSTER_ACCESS_JWT_GRANTS_{{ $i }}_GROUP
  value: {{ $grant.group | quote }}
- name: ROSTER_ACCESS_JWT_GRANTS_{{ $i }}_APPLICATIONS
  value: {{ join "," $grant.applications | quote }}
{{- end }}
{{- end }}
{{- end }}
{{- if include "roster.signIn" . }}
{{ include "roster.secretVariable" (dict "name" "ROSTER_ACCESS_SESSION_KEY" "secret" $secret "key" "session-key") }}
{{- end }}
{{- end }}

{{/* Renders the environment variables for the sign-in to the console, or nothing if no issuer is set. */}}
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
{{- $secret := required "access.signIn.secret must name a Secret with the key client-secret." .secret }}
{{ include "roster.secretVariable" (dict
  "name" (printf "%s_CLIENTSECRET" $client) "secret" $secret "key" "client-secret") }}
{{- end }}
{{- end }}
{{- end }}

{{/* Renders the ZooKeeper credentials of Roster's services: their own user, and also the applications' user. */}}
{{- define "roster.ensembleService" -}}
{{- if .Values.ensembleAccess.byCertificate }}
- name: ROSTER_ZOOKEEPER_USERNAME
  value: CN=roster
- name: ROSTER_ZOOKEEPER_CLIENTS_0_USERNAME
  value: CN=applications
{{- else if .Values.ensembleAccess.enabled }}
{{- $secret := include "roster.ensembleSecret" . }}
{{ include "roster.secretVariable" (dict "name" "ROSTER_ZOOKEEPER_USERNAME" "secret" $secret "key" "username") }}
{{ include "roster.secretVariable" (dict "name" "ROSTER_ZOOKEEPER_PASSWORD" "secret" $secret "key" "password") }}
{{ include "roster.secretVariable" (dict
  "name" "ROSTER_ZOOKEEPER_CLIENTS_0_USERNAME" "secret" $secret "key" "client-username") }}
{{ include "roster.secretVariable" (dict
  "name" "ROSTER_ZOOKEEPER_CLIENTS_0_PASSWORD" "secret" $secret "key" "client-password") }}
{{- include "roster.whileReplaced" (dict
  "namePrefix" "ROSTER_ZOOKEEPER_ADDITIONAL_0" "secret" $secret "keyPrefix" "additional") }}
{{- include "roster.whileReplaced" (dict
  "namePrefix" "ROSTER_ZOOKEEPER_CLIENTS_1" "secret" $secret "keyPrefix" "client-additional") }}
{{- end }}
{{- end }}

{{/* Renders the ZooKeeper credentials of an application. */}}
{{- define "roster.ensembleClient" -}}
{{- if .Values.ensembleAccess.byCertificate }}
- name: ROSTER_ZOOKEEPER_USERNAME
  value: CN=applications
- name: ROSTER_ZOOKEEPER_ACL_0
  value: x509:CN=roster:cdrwa
{{- else if .Values.ensembleAccess.enabled }}
{{- $secret := include "roster.ensembleSecret" . }}
{{ include "roster.secretVariable" (dict "name" "ROSTER_ZOOKEEPER_USERNAME" "secret" $secret "key" "client-username") }}
{{ include "roster.secretVariable" (dict "name" "ROSTER_ZOOKEEPER_PASSWORD" "secret" $secret "key" "client-password") }}
{{- include "roster.whileReplaced" (dict
  "namePrefix" "ROSTER_ZOOKEEPER_ADDITIONAL_0" "secret" $secret "keyPrefix" "client-additional") }}
{{- end }}
{{- end }}

{{/*
Fails if the values of ensembleAccess contradict each other. Also fails if an upgrade switches between passwords and
certificates, because the znodes belong to the old users.
*/}}
{{- define "roster.checkEnsembleAccess" -}}
{{- $access := .Values.ensembleAccess -}}
{{- if $access.byCertificate -}}
{{- if not (include "roster.tls" (dict "root" . "atLeast" "mutual")) -}}
{{- $mode := .Values.tls.mode -}}
{{- fail (printf "ensembleAccess.byCertificate needs tls.mode \"mutual\", and it is %q." $mode) -}}
{{- else if not $access.enabled -}}
{{- fail "ensembleAccess.byCertificate needs ensembleAccess.enabled." -}}
{{- else if $access.existingSecret -}}
{{- fail "ensembleAccess.byCertificate uses no passwords. Remove ensembleAccess.existingSecret." -}}
{{- end -}}
{{- end -}}
{{- if .Release.IsUpgrade -}}
{{- $name := include "roster.name" (dict "root" . "part" "registry-server") -}}
{{- $wantsCertificate := $access.byCertificate | default false -}}
{{- with (lookup "apps/v1" "Deployment" .Release.Namespace $name).spec -}}
{{- range (first .template.spec.containers).env -}}
{{- $usesCertificate := eq (.value | default "") "CN=roster" -}}
{{- if and (eq .name "ROSTER_ZOOKEEPER_USERNAME") (ne $usesCertificate $wantsCertificate) -}}
{{- fail (cat
  "ensembleAccess.byCertificate cannot change in a running installation: the znodes belong to its present users."
  "Keep the value, or install anew with empty volumes.") -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/*
Renders the optional variables of a second user, which the Secret contains while users are being replaced.
Arguments: namePrefix (of the variables), secret, keyPrefix (of the Secret's keys).
*/}}
{{- define "roster.whileReplaced" }}
{{- range $field := list "username" "password" }}
{{- $name := printf "%s_%s" $.namePrefix (upper $field) }}
{{- $key := printf "%s-%s" $.keyPrefix $field }}
{{ include "roster.secretVariable" (dict "name" $name "secret" $.secret "key" $key) }}
      optional: true
{{- end }}
{{- end }}
