{{/*
What all pods have in common. Each template takes (dict "root" $ "part" "lock-service" "values" .Values.lockService). A value of the part
replaces the value of the same name at the top. Any of them is missing in an upgrade with the values of an older chart.
*/}}
{{- define "roster.podValue" -}}
{{- $pod := index . 0 -}}
{{- with get ($pod.values | default dict) (index . 1) | default (get $pod.root.Values (index . 1)) }}{{ toYaml . }}{{ end -}}
{{- end }}

{{/* With "labels" and "annotations" of the chart, which have priority. */}}
{{- define "roster.podMetadata" -}}
{{- $labels := include "roster.labels" (list .root .part) | fromYaml -}}
labels: {{- merge $labels (.labels | default dict) (include "roster.podValue" (list . "podLabels") | fromYaml) | toYaml | nindent 2 }}
{{- with merge (dict) (.annotations | default dict) (include "roster.podValue" (list . "podAnnotations") | fromYaml) }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* With "account" if the pod has that of another part. */}}
{{- define "roster.podSpec" -}}
serviceAccountName: {{ include "roster.name" (list .root (.account | default .part)) }}
automountServiceAccountToken: false
# Kubernetes' own LOCK_SERVICE_PORT and the like are not to be taken for properties.
enableServiceLinks: false
{{- $logins := list }}
{{- range concat (.root.Values.imagePullSecrets | default list) ((.root.Values.global | default dict).imagePullSecrets | default list) }}
{{- $logins = append $logins (kindIs "string" . | ternary (dict "name" .) .) }}
{{- end }}
{{- with uniq $logins }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- $defaults := include "roster.podDefaults" (list .root .part) | fromYaml }}
{{- range $field := list "affinity" "nodeSelector" "priorityClassName" "tolerations" "topologySpreadConstraints" }}
{{- with include "roster.podValue" (list $ $field) | default (hasKey $defaults $field | ternary (get $defaults $field | toYaml) "") }}
{{ $field }}: {{- . | nindent 2 }}
{{- end }}
{{- end }}
{{- /* A context with runAsNonRoot is complete: so OpenShift can choose the user. */}}
{{- $context := include "roster.podValue" (list . "podSecurityContext") | fromYaml }}
securityContext: {{- include "roster.over" (list (hasKey $context "runAsNonRoot" | ternary dict $defaults.securityContext) $context) | nindent 2 }}
{{- end }}

{{/* Fields over their defaults, of (list $defaults $fields). Helm's merge would skip false and 0. */}}
{{- define "roster.over" -}}
{{- $all := index . 0 | deepCopy -}}
{{- range $field, $value := index . 1 }}{{ $_ := set $all $field $value }}{{ end -}}
{{ toYaml $all }}
{{- end }}

{{/* Of (list $ "zookeeper"). Pods of one part are on different nodes and in different zones where there are enough: one node must do, too. */}}
{{- define "roster.podDefaults" -}}
securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
topologySpreadConstraints:
  {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
  - maxSkew: 1
    topologyKey: {{ . }}
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels: {{- include "roster.selector" $ | nindent 8 }}
  {{- end }}
affinity:
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: {{- include "roster.selector" . | nindent 14 }}
{{- end }}

{{/* Of an image's values and the root: (list .Values.lockService.image $). */}}
{{- define "roster.image" -}}
{{- $image := index . 0 -}}
{{ $image.repository }}:{{ $image.tag | default (index . 1).Chart.AppVersion }}{{ with $image.digest }}@{{ . }}{{ end }}
{{- end }}

{{/* With "image", and with the chart's own "variables" and "mounts" as text. */}}
{{- define "roster.container" -}}
{{- $values := .values | default dict -}}
image: {{ .image | quote }}
imagePullPolicy: {{ .root.Values.imagePullPolicy }}
securityContext:
  {{- $defaults := fromYaml "{allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}" }}
  {{- include "roster.over" (list $defaults (include "roster.podValue" (list . "containerSecurityContext") | fromYaml)) | nindent 2 }}
{{- with include "roster.variables" . }}
env: {{- . | nindent 2 }}
{{- end }}
{{- with $values.envFrom }}
envFrom: {{- toYaml . | nindent 2 }}
{{- end }}
volumeMounts: {{- .mounts | trim | nindent 2 }}
  {{- with include "roster.podValue" (list . "extraVolumeMounts") }}{{ . | nindent 2 }}{{ end }}
{{- end }}

{{/* With the chart's own "volumes" as text. Kubernetes would refuse wrong names only after a part of the upgrade. */}}
{{- define "roster.volumes" -}}
{{- $names := list -}}
{{- range concat (.volumes | trim | fromYamlArray) (include "roster.podValue" (list . "extraVolumes") | default "[]" | fromYamlArray) -}}
{{- if has .name $names }}{{ fail (printf "extraVolumes: the pods of %s have a volume %q already. Choose another name." $.part .name) }}{{ end -}}
{{- $names = append $names .name -}}
{{- end -}}
{{- range include "roster.podValue" (list . "extraVolumeMounts") | default "[]" | fromYamlArray -}}
{{- if not (has .name $names) }}{{ fail (printf "extraVolumeMounts: the pods of %s have no volume %q. The extraVolumes of a part replace those at the top." $.part .name) }}{{ end -}}
{{- end -}}
volumes: {{- .volumes | trim | nindent 2 }}
  {{- with include "roster.podValue" (list . "extraVolumes") }}{{ . | nindent 2 }}{{ end }}
{{- end }}

{{/* Each name once. The user's variable replaces the chart's, but flags of the JVM are added: the last of two flags counts. */}}
{{- define "roster.variables" -}}
{{- $own := dict -}}
{{- range $name, $value := (.values | default dict).env -}}
{{- $_ := set $own $name (dict "name" $name "value" $value) -}}
{{- end -}}
{{- range $name, $source := (.values | default dict).envValueFrom -}}
{{- $_ := set $own $name (dict "name" $name "valueFrom" $source) -}}
{{- end -}}
{{- $all := list -}}
{{- range .variables | default "" | fromYamlArray -}}
{{- $theirs := get $own .name -}}
{{- if not $theirs -}}
{{- $all = append $all . -}}
{{- else if has .name (list "JAVA_TOOL_OPTIONS" "SERVER_JVMFLAGS") -}}
{{- if hasKey $theirs "valueFrom" -}}
{{- fail (printf "envValueFrom.%s would hide the chart's flags. Read the Secret into FLAGS, and set env.%s to \"$(FLAGS)\"." .name .name) -}}
{{- end -}}
{{- $_ := set $theirs "value" (printf "%s %s" .value $theirs.value) -}}
{{- end -}}
{{- end -}}
{{- /* A value can use $(NAME) only of a variable before it. */ -}}
{{- range $own -}}
{{- $all = hasKey . "valueFrom" | ternary (prepend $all .) (append $all .) -}}
{{- end -}}
{{- with $all }}{{ toYaml . }}{{ end -}}
{{- end }}

{{/* The ServiceAccount of a part's pods, and their PodDisruptionBudget, of (list $ "zookeeper"). */}}
{{- define "roster.accountAndBudget" -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "roster.name" . }}
  labels: {{- include "roster.labels" . | nindent 4 }}
automountServiceAccountToken: false
---
{{- /* By the version, because a template that is made without a cluster knows no API versions. */}}
apiVersion: {{ semverCompare ">=1.21.0-0" (index . 0).Capabilities.KubeVersion.Version | ternary "policy/v1" "policy/v1beta1" }}
kind: PodDisruptionBudget
metadata:
  name: {{ include "roster.name" . }}
  labels: {{- include "roster.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "roster.selector" . | nindent 6 }}
{{- end }}
