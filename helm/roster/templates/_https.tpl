{{/*
Returns "true" if the chart's pods call registry-server and lock-service over HTTPS. They do so from the mode
"preferred" on, when every replica already accepts HTTPS.
*/}}
{{- define "roster.https" -}}
{{ include "roster.tls" (dict "root" . "atLeast" "preferred") }}
{{- end }}

{{/* Returns the scheme that the chart's pods use, which is also the name of the port. */}}
{{- define "roster.scheme" -}}
{{ if include "roster.https" . }}https{{ else }}http{{ end }}
{{- end }}

{{/* Returns the HTTPS port for an HTTP port: 8763 for 8760. A release needs both ports while it moves to TLS. */}}
{{- define "roster.httpsPort" -}}
{{ add . 3 }}
{{- end }}

{{/* Returns the port that the chart's pods call. Arguments: root, port (the HTTP port). */}}
{{- define "roster.port" -}}
{{ if include "roster.https" .root }}{{ include "roster.httpsPort" .port }}{{ else }}{{ .port }}{{ end }}
{{- end }}

{{/* Returns the names of the open ports of registry-server and lock-service, separated by spaces. */}}
{{- define "roster.servicePorts" -}}
{{- if include "roster.tls" (dict "root" . "atLeast" "required") -}}
https
{{- else if include "roster.tls" (dict "root" . "atLeast" "offered") -}}
https http
{{- else -}}
http
{{- end -}}
{{- end }}

{{- define "roster.httpsSecret" -}}
{{ include "roster.tlsSecret" (dict "root" . "kind" "http") }}
{{- end }}

{{/*
Returns the host name that a service's certificate must contain. The name ends with ".svc", because Java rejects a URL
whose host ends with a namespace such as "2026-shop".
Arguments: root, part.
*/}}
{{- define "roster.httpsHost" -}}
{{ include "roster.name" . }}.{{ .root.Release.Namespace }}.svc
{{- end }}

{{/* Returns the URL at which the chart's pods call a service. Arguments: root, part, port (the HTTP port). */}}
{{- define "roster.url" -}}
{{- if include "roster.https" .root -}}
https://{{ include "roster.httpsHost" . }}:{{ include "roster.httpsPort" .port }}
{{- else -}}
http://{{ include "roster.name" . }}:{{ .port }}
{{- end -}}
{{- end }}

{{/*
Renders the variables of the SSL bundle "http".
Arguments: root, role ("server" for registry-server and lock-service, "caller" for a pod that calls them).
*/}}
{{- define "roster.httpsEnvironment" -}}
- name: SPRING_SSL_BUNDLE_PEM_HTTP_TRUSTSTORE_CERTIFICATE
  value: /https/ca.crt
- name: SPRING_SSL_BUNDLE_PEM_HTTP_RELOADONUPDATE
  value: "true"
{{- if eq .role "server" }}
- name: SPRING_SSL_BUNDLE_PEM_HTTP_KEYSTORE_CERTIFICATE
  value: /https/tls.crt
- name: SPRING_SSL_BUNDLE_PEM_HTTP_KEYSTORE_PRIVATEKEY
  value: /https/tls.key
- name: SERVER_SSL_BUNDLE
  value: http
{{- end }}
{{- end }}

{{/* Mounts the certificates and the script of command.yaml. The script precedes the image's command on the PATH. */}}
{{- define "roster.httpsMounts" -}}
- name: https
  mountPath: /https
  readOnly: true
- name: command
  mountPath: /usr/local/sbin/roster
  subPath: roster
  readOnly: true
{{- end }}

{{/*
Renders the volumes for HTTPS. Only a server gets the private key.
Arguments: root, role ("server" or "caller").
*/}}
{{- define "roster.httpsVolumes" -}}
{{- $root := .root -}}
- name: https
  secret:
    secretName: {{ include "roster.httpsSecret" $root }}
    items:
      {{- range eq .role "server" | ternary (list "ca.crt" "tls.crt" "tls.key") (list "ca.crt") }}
      - key: {{ . }}
        path: {{ . }}
      {{- end }}
- name: command
  configMap:
    name: {{ include "roster.secretName" (dict "root" $root "suffix" "command") }}
    defaultMode: 0555
{{- end }}
