{{/*
A named template takes the chart's context, unless its comment says otherwise. Arguments are passed in a dict: "root" is
the chart's context, and "part" is a component such as "zookeeper" or "lock-service". A template that tests a condition
returns "true" or nothing.
*/}}

{{/*
Returns the name of a part's objects. In the release "roster" the name has no prefix, so that it is the same in every
installation.
Arguments: root, part.
*/}}
{{- define "roster.name" -}}
{{- if and (eq .root.Release.Name "roster") (not .root.Values.fullnameOverride) -}}
{{ .part }}
{{- else -}}
{{ .root.Values.fullnameOverride | default .root.Release.Name | trunc 40 | trimSuffix "-" }}-{{ .part }}
{{- end -}}
{{- end }}

{{/*
Renders the labels that select a part's pods. They cannot change after the installation.
Arguments: root, part.
*/}}
{{- define "roster.selector" -}}
app.kubernetes.io/name: {{ .part }}
app.kubernetes.io/instance: {{ .root.Release.Name }}
{{- end }}

{{/* Renders the labels of a part's objects. Arguments: root, part. */}}
{{- define "roster.labels" -}}
{{- $root := .root -}}
{{ include "roster.selector" . }}
app.kubernetes.io/part-of: roster
app.kubernetes.io/managed-by: {{ $root.Release.Service }}
helm.sh/chart: {{ $root.Chart.Name }}-{{ $root.Chart.Version | replace "+" "_" }}
{{- end }}

{{/*
Returns the domain of the pods behind a headless Service.
Arguments: root, part (such as "zookeeper-headless").
*/}}
{{- define "roster.domain" -}}
{{ include "roster.name" . }}.{{ .root.Release.Namespace }}.svc.{{ .root.Values.clusterDomain }}
{{- end }}

{{/* Returns a member's host name. Arguments: root, ordinal (from 0). */}}
{{- define "roster.member" -}}
{{- $name := include "roster.name" (dict "root" .root "part" "zookeeper") -}}
{{- $domain := include "roster.domain" (dict "root" .root "part" "zookeeper-headless") -}}
{{ $name }}-{{ .ordinal }}.{{ $domain }}
{{- end }}

{{/* Returns the observers as host:port, separated by commas, or nothing if there are no observers. */}}
{{- define "roster.observers" -}}
{{- $observers := list -}}
{{- if not .Values.externalEnsemble.connectString -}}
{{- $name := include "roster.name" (dict "root" $ "part" "observer") -}}
{{- $domain := include "roster.domain" (dict "root" $ "part" "observer") -}}
{{- range $i := until (int .Values.zookeeper.observers) -}}
{{- $observers = append $observers (printf "%s-%d.%s:2181" $name $i $domain) -}}
{{- end -}}
{{- end -}}
{{ join "," $observers }}
{{- end }}

{{/*
Returns the connect string for applications. It lists the observers, if there are any, so that the applications' watches
and reads put no load on the voting members.
*/}}
{{- define "roster.applicationConnectString" -}}
{{ include "roster.observers" . | default (include "roster.connectString" .) }}
{{- end }}

{{/*
Returns the connect string of the voting members. It lists each member instead of the Service, so that a client can
switch to another member as soon as one fails.
*/}}
{{- define "roster.connectString" -}}
{{- if .Values.externalEnsemble.connectString -}}
{{ .Values.externalEnsemble.connectString }}
{{- else -}}
{{- $members := list -}}
{{- range $i := until (int .Values.zookeeper.members) -}}
{{- $members = append $members (printf "%s:2181" (include "roster.member" (dict "root" $ "ordinal" $i))) -}}
{{- end -}}
{{ join "," $members }}
{{- end -}}
{{- end }}

{{/* Renders the label that a pod needs to reach the ensemble if the network enforces NetworkPolicies. */}}
{{- define "roster.clientLabel" -}}
roster/zookeeper-client: "true"
{{- end }}

{{/*
Returns JVM flags that shorten DNS caching from its default of 30 s, because a recreated pod has a new address.
*/}}
{{- define "roster.dnsFlags" -}}
-Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=0
{{- end }}
