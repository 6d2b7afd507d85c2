{{/*
Renders the Ingress of an application, or nothing if no host is set.
Arguments: root, part, values (such as .Values.lockService.ingress), console (optional: the paths of the web console).
*/}}
{{- define "roster.ingress" -}}
{{- if .values.host }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "roster.name" (dict "root" .root "part" .part) }}
  labels: {{- include "roster.labels" (dict "root" .root "part" .part) | nindent 4 }}
  {{- with .values.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .values.className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- with .values.tlsSecret }}
  tls:
    - hosts: [{{ $.values.host | quote }}]
      secretName: {{ . }}
  {{- end }}
  rules:
    - host: {{ .values.host | quote }}
      http:
        paths:
          # The actuator is left out, because it is only for use inside the cluster.
          {{- $paths := list "/api" "/v3/api-docs" "/swagger-ui" "/swagger-ui.html" }}
          {{- range concat $paths (.console | default list) }}
          - path: {{ . }}
            {{- /* Some releases of ingress-nginx reject a dot in a path of the type Exact or Prefix. */}}
            pathType: {{ contains "." . | ternary "ImplementationSpecific" (eq . "/" | ternary "Exact" "Prefix") }}
            backend:
              service:
                name: {{ include "roster.name" (dict "root" $.root "part" $.part) }}
                port:
                  name: {{ include "roster.scheme" $.root }}
          {{- end }}
{{- end }}
{{- end }}
