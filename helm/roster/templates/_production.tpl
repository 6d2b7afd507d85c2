{{/* Renders what the installation lacks for production, with a command for each step, or nothing. */}}
{{- define "roster.productionSteps" -}}
{{- $options := "--reset-then-reuse-values --wait --timeout 15m" -}}
{{- $upgrade := printf "helm upgrade %s helm/roster -n %s %s" .Release.Name .Release.Namespace $options -}}
{{- if not .Values.externalEnsemble.connectString }}
{{- $zookeeper := .Values.zookeeper }}
{{- /* Without a request, Kubernetes requests the limit. */}}
{{- $limit := (($zookeeper.resources).limits).cpu }}
{{- $request := (($zookeeper.resources).requests).cpu | default $limit | default 0 }}
{{- if include "roster.tooLittleCpu" $request }}

- The members request too little CPU for a busy node, so holders can lose their locks during an election.

  {{ $upgrade }} \
    --set zookeeper.resources.requests.cpu=500m
    {{- if and $limit (include "roster.tooLittleCpu" $limit) }},zookeeper.resources.limits.cpu=500m{{ end }}
{{- end }}
{{- with get (dict "offered" "preferred" "preferred" "required") (include "roster.loginStage" .) }}
{{- if not (include "roster.tls" (dict "root" $ "atLeast" "required")) }}

- Any ZooKeeper that reaches the members can still copy all data, until zookeeper.login.stage is "required".
  This command takes the next step.

  {{ $upgrade }} \
    --set zookeeper.login.stage={{ . }}
{{- end }}
{{- end }}
{{- $letsVote := "-Dzookeeper.db.autocreate=true" }}
{{- range $variable, $flags := pick ($zookeeper.env | default dict) "JVMFLAGS" "SERVER_JVMFLAGS" }}
{{- if and (gt (int $zookeeper.members) 1) (contains $letsVote (toString $flags)) }}

- With {{ $letsVote }}, a member that has lost its volumes votes, so the ensemble can lose writes.

  {{ $upgrade }} \
    --set 'zookeeper.env.{{ $variable }}={{ $flags | replace $letsVote "" | trim | replace "," "\\," }}'
{{- end }}
{{- end }}
{{- end }}
{{- $nextModes := dict "none" "offered" "offered" "preferred" "preferred" "required" }}
{{- with get $nextModes .Values.tls.mode }}

- All servers still accept connections without TLS, until tls.mode is "required". This command takes the next step.
  Switch all applications to TLS before the step to "required": see src/docs/how-to/kubernetes-tls.md.

  {{ $upgrade }} \
    --set tls.mode={{ . }}
{{- end }}
{{- end }}

{{/* Tests whether the given quantity, such as "100m" or 2, is less CPU than a member needs on a busy node. */}}
{{- define "roster.tooLittleCpu" -}}
{{- if lt (include "roster.millicores" . | float64) 500.0 }}true{{ end -}}
{{- end }}

{{- define "roster.millicores" -}}
{{- $cpu := toString . -}}
{{ mulf (trimSuffix "m" $cpu) (hasSuffix "m" $cpu | ternary 1 1000) }}
{{- end }}

{{/* Fails if the members' CPU limit is below their request. Kubernetes would reject it in the middle of an upgrade. */}}
{{- define "roster.checkCpuLimit" -}}
{{- $limit := ((.Values.zookeeper.resources).limits).cpu -}}
{{- $request := ((.Values.zookeeper.resources).requests).cpu | default 0 -}}
{{- if $limit -}}
{{- if lt (include "roster.millicores" $limit | float64) (include "roster.millicores" $request | float64) -}}
{{- fail (cat
  (printf "zookeeper.resources.limits.cpu is %v, which is less than the request of %v." $limit $request)
  "Raise the limit, or lower zookeeper.resources.requests.cpu.") -}}
{{- end -}}
{{- end -}}
{{- end }}
