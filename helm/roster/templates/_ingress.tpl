{{/*
Renders the Ingress and the HTTPRoute of an application, as far as its values ask for them.
Arguments: root, part, port (the HTTP port), key (of its values, such as "lockService"), console (optional: the paths of
the web console).
*/}}
{{- define "roster.routes" -}}
{{- $values := get .root.Values .key }}
{{- /* The actuator is left out, because it is only for use inside the cluster. */}}
{{- $paths := concat (list "/api" "/v3/api-docs" "/swagger-ui" "/swagger-ui.html") (.console | default list) }}
{{- include "roster.ingress" (dict "root" .root "part" .part "paths" $paths "values" $values.ingress) }}
{{- include "roster.httpRoute" (dict
  "root" .root "part" .part "port" .port "key" .key "paths" $paths "values" $values.httpRoute) }}
{{- end }}

{{/* Renders an Ingress, or nothing if no host is set. Arguments: root, part, paths, values. */}}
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
          {{- range .paths }}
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

{{/*
Renders an HTTPRoute, or nothing if no host name is set. The references include the API server's defaults, because
Argo CD would otherwise find a difference after each sync.
Arguments: root, part, port, key, paths, values.
*/}}
{{- define "roster.httpRoute" -}}
{{- if .values.hostnames }}
{{- if not .values.parentRefs }}
{{- fail (printf "%s.httpRoute has hostnames, but no parentRefs. Name the Gateway that serves the route." .key) }}
{{- end }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ include "roster.name" . }}
  labels: {{- include "roster.labels" . | nindent 4 }}
  {{- with .values.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  parentRefs:
    {{- range .values.parentRefs }}
    {{- /* "merge" would replace the empty group, which is that of a Service. */}}
    - group: {{ dig "group" "gateway.networking.k8s.io" . | quote }}
      kind: {{ .kind | default "Gateway" | quote }}
      {{- omit . "group" "kind" | toYaml | nindent 6 }}
    {{- end }}
  hostnames: {{- toYaml .values.hostnames | nindent 4 }}
  rules:
    - matches:
        {{- range .paths }}
        - path:
            type: {{ eq . "/" | ternary "Exact" "PathPrefix" }}
            value: {{ . }}
        {{- end }}
      backendRefs:
        - group: ""
          kind: Service
          name: {{ include "roster.name" . }}
          port: {{ include "roster.port" . }}
          weight: 1
      {{- with .values.timeout }}
      timeouts:
        request: {{ . }}
      {{- end }}
{{- else if .values.parentRefs }}
{{- fail (printf "%s.httpRoute has parentRefs, but no hostnames. Give the route a host name of its own." .key) }}
{{- end }}
{{- end }}
