{{- if .Values.networkPolicy.enabled }}
{{- if not .Values.externalEnsemble.connectString }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "roster.name" (list $ "zookeeper") }}
  labels: {{- include "roster.labels" (list $ "zookeeper") | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "roster.selector" (list $ "zookeeper") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "roster.selector" (list $ "zookeeper") | nindent 14 }}
      ports:
        - port: quorum
        - port: election
        - port: client
        {{- include "roster.tunnelPort" $ | nindent 8 }}
    {{- if include "roster.observers" $ }}
    - from:
        - podSelector:
            matchLabels: {{- include "roster.selector" (list $ "observer") | nindent 14 }}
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
  name: {{ include "roster.name" (list $ "observer") }}
  labels: {{- include "roster.labels" (list $ "observer") | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "roster.selector" (list $ "observer") | nindent 6 }}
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
  name: {{ include "roster.name" (list $ .) }}
  labels: {{- include "roster.labels" (list $ .) | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "roster.selector" (list $ .) | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    # From everywhere, and nothing but HTTP: who may do what is asked there.
    - ports:
        {{- range hasPrefix "demo-" . | ternary "http" (include "roster.servicePorts" $) | splitList " " }}
        - port: {{ . }}
        {{- end }}
        {{- include "roster.tunnelPort" $ | nindent 8 }}
{{- end }}
{{- end }}
{{/* Who may use a ZooKeeper server, and who may read its metrics. */}}
{{- define "roster.ensembleClients" -}}
- from:
    # Applications of this namespace, Roster's own among them, and those of namespaces that are named.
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
{{/* In Istio's ambient mode, all traffic between pods comes by this port. */}}
{{- define "roster.tunnelPort" -}}
{{ if .Values.networkPolicy.istioAmbient }}- port: 15008{{ end }}
{{- end }}
