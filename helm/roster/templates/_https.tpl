{{/* Whether the pods of the chart call registry-server and lock-service by HTTPS: not before each replica accepts it. */}}
{{- define "roster.https" -}}
{{ include "roster.tls" (list . "preferred") }}
{{- end }}

{{/* Also the name of the port that they call. */}}
{{- define "roster.scheme" -}}
{{ if include "roster.https" . }}https{{ else }}http{{ end }}
{{- end }}

{{/* The port with TLS, of the port without: 8763 for 8760. A running release needs both for a time. */}}
{{- define "roster.httpsPort" -}}
{{ add . 3 }}
{{- end }}

{{/* The port that the pods of the chart call, of (list $ 8770). */}}
{{- define "roster.port" -}}
{{ if include "roster.https" (index . 0) }}{{ include "roster.httpsPort" (index . 1) }}{{ else }}{{ index . 1 }}{{ end }}
{{- end }}

{{/* The names of the open ports of both services, separated by spaces. */}}
{{- define "roster.servicePorts" -}}
{{ if include "roster.tls" (list . "required") }}https{{ else if include "roster.tls" (list . "offered") }}https http{{ else }}http{{ end }}
{{- end }}

{{- define "roster.httpsSecret" -}}
{{ include "roster.tlsSecret" (list . "http") }}
{{- end }}

{{/* The name that the certificate must have for a service, of (list $ "lock-service"). Java rejects a URL whose host ends with a namespace such as "2026-shop". */}}
{{- define "roster.httpsHost" -}}
{{ include "roster.name" . }}.{{ (index . 0).Release.Namespace }}.svc
{{- end }}

{{/* Where pods of the release call a service, of (list $ "lock-service" 8770). */}}
{{- define "roster.url" -}}
{{- if include "roster.https" (index . 0) -}}
https://{{ include "roster.httpsHost" . }}:{{ include "roster.httpsPort" (index . 2) }}
{{- else -}}
http://{{ include "roster.name" . }}:{{ index . 2 }}
{{- end -}}
{{- end }}

{{/* The SSL bundle "http", of a pod that calls the services (list $ "caller") or is one of them (list $ "server"). */}}
{{- define "roster.httpsEnvironment" -}}
- name: SPRING_SSL_BUNDLE_PEM_HTTP_TRUSTSTORE_CERTIFICATE
  value: /https/ca.crt
- name: SPRING_SSL_BUNDLE_PEM_HTTP_RELOADONUPDATE
  value: "true"
{{- if eq (index . 1) "server" }}
- name: SPRING_SSL_BUNDLE_PEM_HTTP_KEYSTORE_CERTIFICATE
  value: /https/tls.crt
- name: SPRING_SSL_BUNDLE_PEM_HTTP_KEYSTORE_PRIVATEKEY
  value: /https/tls.key
- name: SERVER_SSL_BUNDLE
  value: http
{{- end }}
{{- end }}

{{/* The certificates, and the script of command.yaml. On the path, it stands before the command of the image. */}}
{{- define "roster.httpsMounts" -}}
- name: https
  mountPath: /https
  readOnly: true
- name: command
  mountPath: /usr/local/sbin/roster
  subPath: roster
  readOnly: true
{{- end }}

{{/* Only the services get the key, of (list $ "caller") or (list $ "server"). */}}
{{- define "roster.httpsVolumes" -}}
{{- $root := index . 0 -}}
- name: https
  secret:
    secretName: {{ include "roster.httpsSecret" $root }}
    items:
      {{- range eq (index . 1) "server" | ternary (list "ca.crt" "tls.crt" "tls.key") (list "ca.crt") }}
      - key: {{ . }}
        path: {{ . }}
      {{- end }}
- name: command
  configMap:
    name: {{ include "roster.secretName" (list $root "command") }}
    defaultMode: 0555
{{- end }}
