{{/* The name of a part, of (list $ "zookeeper"): the part's own in the release "roster", so that it is the same everywhere. */}}
{{- define "roster.name" -}}
{{- $root := index . 0 -}}
{{- $part := index . 1 -}}
{{- if and (eq $root.Release.Name "roster") (not $root.Values.fullnameOverride) -}}
{{ $part }}
{{- else -}}
{{ $root.Values.fullnameOverride | default $root.Release.Name | trunc 40 | trimSuffix "-" }}-{{ $part }}
{{- end -}}
{{- end }}

{{/* What selects the pods of a part, of (list $ "zookeeper"). It cannot change after the installation. */}}
{{- define "roster.selector" -}}
app.kubernetes.io/name: {{ index . 1 }}
app.kubernetes.io/instance: {{ (index . 0).Release.Name }}
{{- end }}

{{- define "roster.labels" -}}
{{- $root := index . 0 -}}
{{ include "roster.selector" . }}
app.kubernetes.io/part-of: roster
app.kubernetes.io/managed-by: {{ $root.Release.Service }}
helm.sh/chart: {{ $root.Chart.Name }}-{{ $root.Chart.Version | replace "+" "_" }}
{{- end }}

{{/* The domain of the pods behind a headless Service, of (list $ "zookeeper-headless"). */}}
{{- define "roster.domain" -}}
{{ include "roster.name" . }}.{{ (index . 0).Release.Namespace }}.svc.{{ (index . 0).Values.clusterDomain }}
{{- end }}

{{/* A member's host name, of (list $ 0). */}}
{{- define "roster.member" -}}
{{- $root := index . 0 -}}
{{ include "roster.name" (list $root "zookeeper") }}-{{ index . 1 }}.{{ include "roster.domain" (list $root "zookeeper-headless") }}
{{- end }}

{{/* Every observer as host:port, separated by commas; nothing where there are none. */}}
{{- define "roster.observers" -}}
{{- $observers := list -}}
{{- if not .Values.externalEnsemble.connectString -}}
{{- range $i := until (int .Values.zookeeper.observers) -}}
{{- $observers = append $observers (printf "%s-%d.%s:2181" (include "roster.name" (list $ "observer")) $i (include "roster.domain" (list $ "observer"))) -}}
{{- end -}}
{{- end -}}
{{ join "," $observers }}
{{- end }}

{{/* Where applications connect, so that their watches and reads cost the voting members nothing. */}}
{{- define "roster.applicationConnectString" -}}
{{ include "roster.observers" . | default (include "roster.connectString" .) }}
{{- end }}

{{/* Every member that votes, by its own name, and not the Service: a client chooses another one as soon as one is gone. */}}
{{- define "roster.connectString" -}}
{{- if .Values.externalEnsemble.connectString -}}
{{ .Values.externalEnsemble.connectString }}
{{- else -}}
{{- $members := list -}}
{{- range $i := until (int .Values.zookeeper.members) -}}
{{- $members = append $members (printf "%s:2181" (include "roster.member" (list $ $i))) -}}
{{- end -}}
{{ join "," $members }}
{{- end -}}
{{- end }}

{{/* What a pod needs to reach the ensemble where the network enforces policies. */}}
{{- define "roster.clientLabel" -}}
roster/zookeeper-client: "true"
{{- end }}

{{/* A JVM keeps a DNS answer for 30 s; a pod that is back has another address at once. */}}
{{- define "roster.dnsFlags" -}}
-Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=0
{{- end }}
