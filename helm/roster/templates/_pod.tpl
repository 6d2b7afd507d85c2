{{/*
The templates in this file render what all pods have in common. Most of them take a "pod": a dict with root, part and
values (such as .Values.lockService), and the further entries that their comments name.
*/}}

{{/*
Returns a pod setting as YAML. The part's value replaces the top-level value of the same name.
Arguments: pod, key.
*/}}
{{- define "roster.podValue" -}}
{{- $partValue := get (.pod.values | default dict) .key -}}
{{- $topLevelValue := get .pod.root.Values .key -}}
{{- with $partValue | default $topLevelValue }}{{ toYaml . }}{{ end -}}
{{- end }}

{{/* Renders a pod's metadata. The chart's own "labels" and "annotations" take precedence over the user's. */}}
{{- define "roster.podMetadata" -}}
{{- $labels := include "roster.labels" (dict "root" .root "part" .part) | fromYaml -}}
{{- /* With this label, each new version of the chart would restart all pods. */ -}}
{{- $labels = omit $labels "helm.sh/chart" -}}
{{- $userLabels := include "roster.podValue" (dict "pod" . "key" "podLabels") | fromYaml -}}
{{- $userAnnotations := include "roster.podValue" (dict "pod" . "key" "podAnnotations") | fromYaml -}}
labels: {{- merge $labels (.labels | default dict) $userLabels | toYaml | nindent 2 }}
{{- with merge (dict) (.annotations | default dict) $userAnnotations }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* Renders the common fields of a pod's spec. With "account", the pod uses the ServiceAccount of that part. */}}
{{- define "roster.podSpec" -}}
serviceAccountName: {{ include "roster.name" (dict "root" .root "part" (.account | default .part)) }}
automountServiceAccountToken: false
# Spring would read Kubernetes' service variables, such as LOCK_SERVICE_PORT, as properties.
enableServiceLinks: false
{{- $globalPullSecrets := (.root.Values.global | default dict).imagePullSecrets | default list }}
{{- $pullSecrets := list }}
{{- range concat (.root.Values.imagePullSecrets | default list) $globalPullSecrets }}
{{- $pullSecrets = append $pullSecrets (kindIs "string" . | ternary (dict "name" .) .) }}
{{- end }}
{{- with uniq $pullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- $defaults := include "roster.podDefaults" (dict "root" .root "part" .part) | fromYaml }}
{{- range $field := list "affinity" "nodeSelector" "priorityClassName" "tolerations" "topologySpreadConstraints" }}
{{- $default := hasKey $defaults $field | ternary (get $defaults $field | toYaml) "" }}
{{- with include "roster.podValue" (dict "pod" $ "key" $field) | default $default }}
{{ $field }}: {{- . | nindent 2 }}
{{- end }}
{{- end }}
{{- /* A context that sets runAsNonRoot gets no defaults, so that OpenShift can choose the user. */}}
{{- $context := include "roster.podValue" (dict "pod" . "key" "podSecurityContext") | fromYaml }}
{{- $contextDefaults := hasKey $context "runAsNonRoot" | ternary dict $defaults.securityContext }}
securityContext: {{- include "roster.over" (dict "defaults" $contextDefaults "fields" $context) | nindent 2 }}
{{- end }}

{{/* Overrides defaults with the given fields. Helm's merge would skip false and 0. Arguments: defaults, fields. */}}
{{- define "roster.over" -}}
{{- $all := .defaults | deepCopy -}}
{{- range $field, $value := .fields }}{{ $_ := set $all $field $value }}{{ end -}}
{{ toYaml $all }}
{{- end }}

{{/*
Returns the default pod settings. A part's pods prefer different nodes and zones, but can also run on a single node.
Arguments: root, part.
*/}}
{{- define "roster.podDefaults" -}}
securityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  seccompProfile: {type: RuntimeDefault}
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

{{/* Returns an image reference. Arguments: root, image (such as .Values.lockService.image). */}}
{{- define "roster.image" -}}
{{ .image.repository }}:{{ .image.tag | default .root.Chart.AppVersion }}{{ with .image.digest }}@{{ . }}{{ end }}
{{- end }}

{{/* Renders a container's image and security context. Takes a pod with "image". */}}
{{- define "roster.containerImage" -}}
image: {{ .image | quote }}
imagePullPolicy: {{ .root.Values.imagePullPolicy }}
securityContext:
  {{- $defaults := dict
    "allowPrivilegeEscalation" false
    "readOnlyRootFilesystem" true
    "capabilities" (dict "drop" (list "ALL")) }}
  {{- $context := include "roster.podValue" (dict "pod" . "key" "containerSecurityContext") | fromYaml }}
  {{- include "roster.over" (dict "defaults" $defaults "fields" $context) | nindent 2 }}
{{- end }}

{{/* Renders the common fields of a container. Takes a pod with "image", and with "variables" and "mounts" as YAML. */}}
{{- define "roster.container" -}}
{{- $values := .values | default dict -}}
{{ include "roster.containerImage" . }}
{{- with include "roster.variables" . }}
env: {{- . | nindent 2 }}
{{- end }}
{{- with $values.envFrom }}
envFrom: {{- toYaml . | nindent 2 }}
{{- end }}
volumeMounts: {{- .mounts | trim | nindent 2 }}
  {{- with include "roster.podValue" (dict "pod" . "key" "extraVolumeMounts") }}{{ . | nindent 2 }}{{ end }}
{{- end }}

{{/*
Renders the volumes. Takes a pod with the chart's own "volumes" as YAML. Fails on a duplicate or unknown volume name,
which Kubernetes would reject only after a part of the upgrade has been applied.
*/}}
{{- define "roster.volumes" -}}
{{- $extraVolumes := include "roster.podValue" (dict "pod" . "key" "extraVolumes") -}}
{{- $extraMounts := include "roster.podValue" (dict "pod" . "key" "extraVolumeMounts") -}}
{{- $names := list -}}
{{- range concat (.volumes | trim | fromYamlArray) ($extraVolumes | default "[]" | fromYamlArray) -}}
{{- if has .name $names -}}
{{- fail (printf "extraVolumes: the pods of %s have a volume %q already. Choose another name." $.part .name) -}}
{{- end -}}
{{- $names = append $names .name -}}
{{- end -}}
{{- range $extraMounts | default "[]" | fromYamlArray -}}
{{- if not (has .name $names) -}}
{{- fail (cat
  (printf "extraVolumeMounts: the pods of %s have no volume %q." $.part .name)
  "The extraVolumes of a part replace those at the top.") -}}
{{- end -}}
{{- end -}}
volumes: {{- .volumes | trim | nindent 2 }}
  {{- with $extraVolumes }}{{ . | nindent 2 }}{{ end }}
{{- end }}

{{/*
Renders a pod's environment variables, each name once. A user's variable replaces the chart's variable. The user's JVM
flags are appended instead, and the JVM uses the last of two conflicting flags.
*/}}
{{- define "roster.variables" -}}
{{- $userVariables := dict -}}
{{- range $name, $value := (.values | default dict).env -}}
{{- $_ := set $userVariables $name (dict "name" $name "value" $value) -}}
{{- end -}}
{{- range $name, $source := (.values | default dict).envValueFrom -}}
{{- $_ := set $userVariables $name (dict "name" $name "valueFrom" $source) -}}
{{- end -}}
{{- $all := list -}}
{{- range .variables | default "" | fromYamlArray -}}
{{- $userVariable := get $userVariables .name -}}
{{- if not $userVariable -}}
{{- $all = append $all . -}}
{{- else if has .name (list "JAVA_TOOL_OPTIONS" "SERVER_JVMFLAGS") -}}
{{- if hasKey $userVariable "valueFrom" -}}
{{- fail (cat
  (printf "envValueFrom.%s would hide the chart's flags." .name)
  (printf "Read the Secret into FLAGS, and set env.%s to \"$(FLAGS)\"." .name)) -}}
{{- end -}}
{{- $_ := set $userVariable "value" (printf "%s %s" .value $userVariable.value) -}}
{{- end -}}
{{- end -}}
{{- /* Variables with valueFrom come first, because $(NAME) can only refer to an earlier variable. */ -}}
{{- range $userVariables -}}
{{- $all = hasKey . "valueFrom" | ternary (prepend $all .) (append $all .) -}}
{{- end -}}
{{- with $all }}{{ toYaml . }}{{ end -}}
{{- end }}

{{/* Renders the ServiceAccount and the PodDisruptionBudget of a part. Arguments: root, part. */}}
{{- define "roster.accountAndBudget" -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "roster.name" . }}
  labels: {{- include "roster.labels" . | nindent 4 }}
automountServiceAccountToken: false
---
{{- /* Uses the Kubernetes version, because the API versions are unknown when Helm renders without a cluster. */}}
{{- $hasPolicyV1 := semverCompare ">=1.21.0-0" .root.Capabilities.KubeVersion.Version }}
apiVersion: {{ $hasPolicyV1 | ternary "policy/v1" "policy/v1beta1" }}
kind: PodDisruptionBudget
metadata:
  name: {{ include "roster.name" . }}
  labels: {{- include "roster.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "roster.selector" . | nindent 6 }}
{{- end }}
