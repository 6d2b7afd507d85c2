{{- if .Values.networkPolicy.enabled }}
{{- if not .Values.externalEnsemble.connectString }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "roster.name" (dict "root" $ "part" "zookeeper") }}
  labels: {{- include "roster.labels" (dict "root" $ "part" "zookeeper") | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "roster.selector" (dict "root" $ "part" "zookeeper") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "roster.selector" (dict "root" $ "part" "zookeeper") | nindent 14 }}
      ports:
        - port: quorum
        - port: election
        - port: client
        # With TLS, a new member reads the size of the ensemble here.
        - port: metrics
        {{- include "roster.tunnelPort" $ | nindent 8 }}
    {{- if include "roster.observers" $ }}
    - from:
        - podSelector:
            matchLabels: {{- include "roster.selector" (dict "root" $ "part" "observer") | nindent 14 }}
      ports:
        - port: quorum
        - port: election
        {{- include "roster.tunnelPort" $ | nindent 8 }}
    {{- end }}
    {{- include "roster.ensembleClients" $ | nindent 4 }}
{{- if include "roster.observers" $ }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "roster.name" (dict "root" $ "part" "observer") }}
  labels: {{- include "roster.labels" (dict "root" $ "part" "observer") | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "roster.selector" (dict "root" $ "part" "observer") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    {{- include "roster.ensembleClients" $ | nindent 4 }}
{{- end }}
{{- end }}
{{- $parts := list "registry-server" "lock-service" }}
{{- if .Values.demos.enabled }}
{{- $parts = concat $parts (list "demo-bikesvc" "demo-consumer") }}
{{- end }}
{{- range $parts }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "roster.name" (dict "root" $ "part" .) }}
  labels: {{- include "roster.labels" (dict "root" $ "part" .) | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "roster.selector" (dict "root" $ "part" .) | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    # Allows only HTTP and HTTPS, from any source. Authorization is up to the application.
    - ports:
        {{- range hasPrefix "demo-" . | ternary "http" (include "roster.servicePorts" $) | splitList " " }}
        - port: {{ . }}
        {{- end }}
        {{- include "roster.tunnelPort" $ | nindent 8 }}
{{- end }}
{{- end }}
{{/* Renders the ingress rules for the client port and the metrics port of a ZooKeeper server. */}}
{{- define "roster.ensembleClients" -}}
- from:
    # Labelled pods in this namespace, including Roster's own, and in the selected namespaces.
    - podSelector:
        matchLabels: {{- include "roster.clientLabel" $ | nindent 10 }}
    - namespaceSelector: {{- toYaml .Values.networkPolicy.clientNamespaces | nindent 8 }}
      podSelector:
        matchLabels: {{- include "roster.clientLabel" $ | nindent 10 }}
  ports:
    - port: client
    {{- include "roster.tunnelPort" $ | nindent 4 }}
- from:
    - namespaceSelector: {{- toYaml .Values.networkPolicy.metricsNamespaces | nindent 8 }}
  ports:
    - port: metrics
    {{- include "roster.tunnelPort" $ | nindent 4 }}
{{- end }}
{{/* Renders the port that carries all traffic between pods in Istio's ambient mode. */}}
{{- define "roster.tunnelPort" -}}
{{ if .Values.networkPolicy.istioAmbient }}- port: 15008{{ end }}
{{- end }}
