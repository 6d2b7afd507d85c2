{{/* Renders a pod for "helm test". Arguments: root, name, image, environment (variables as YAML), script. */}}
{{- define "roster.test" -}}
{{- $https := include "roster.https" .root -}}
{{- $certificate := dict "root" .root "kind" "applications" -}}
{{- $client := dict "root" .root "https" (and $https "caller") "certificate" $certificate -}}
{{- $programsMount := and $https "- {name: programs, mountPath: /usr/local/bin}" -}}
{{- $programsVolume := and $https "- {name: programs, emptyDir: {}}" -}}
{{- /* "helm uninstall" does not delete hooks. A failed pod is kept for its log, until the next test. */ -}}
{{- $annotations := dict "helm.sh/hook" "test" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" -}}
{{- $pod := dict
  "root" .root
  "part" .name
  "account" "registry-server"
  "image" .image
  "labels" (include "roster.clientLabel" . | fromYaml)
  "annotations" $annotations
  "variables" (printf "- {name: JAVA_TOOL_OPTIONS, value: -Xmx96m}\n%s" (.environment | default ""))
  "mounts" (printf "%s\n- {name: tmp, mountPath: /logs}\n%s" (include "roster.clientMounts" $client) $programsMount)
  "volumes" (printf "%s\n%s" (include "roster.clientVolumes" $client) $programsVolume) -}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "roster.name" (dict "root" .root "part" .name) }}
  {{- include "roster.podMetadata" $pod | nindent 2 }}
spec:
  restartPolicy: Never
  {{- include "roster.podSpec" $pod | nindent 2 }}
  {{- if $https }}
  # Copies the command "roster", because Bash does not support TLS and ZooKeeper's image lacks the command.
  initContainers:
    - name: command
      {{- include "roster.container" (dict
        "root" .root
        "image" (include "roster.testImage" .root)
        "mounts" "- {name: programs, mountPath: /programs}") | nindent 6 }}
      command: [cp, /usr/local/bin/roster, /usr/local/share/roster/roster-command.jar, /programs]
      resources: {{- include "roster.testResources" .root | nindent 8 }}
  {{- end }}
  containers:
    - name: test
      {{- include "roster.container" $pod | nindent 6 }}
      command:
        - bash
        - -c
        - | {{- .script | nindent 10 }}
      resources: {{- include "roster.testResources" .root | nindent 8 }}
  {{- include "roster.volumes" $pod | nindent 2 }}
{{- end }}

{{- define "roster.testImage" -}}
{{ include "roster.image" (dict "root" . "image" .Values.registryServer.image) }}
{{- end }}

{{/*
Renders the resources of a test container. It has registry-server's CPU limit, because a quota may require one. With
the limit comes the request, because a LimitRange may bound their ratio.
*/}}
{{- define "roster.testResources" -}}
{{- $memory := empty (include "roster.https" .) | ternary "192Mi" "384Mi" -}}
{{- $server := .Values.registryServer.resources | default dict -}}
{{- $limit := ($server.limits).cpu -}}
requests:
  cpu: {{ if $limit }}{{ ($server.requests).cpu | default $limit | quote }}{{ else }}50m{{ end }}
  memory: {{ $memory }}
limits:
  memory: {{ $memory }}
  {{- with $limit }}
  cpu: {{ . | quote }}
  {{- end }}
{{- end }}

{{/*
Renders shell functions that call the services: with Bash for HTTP, and with the command "roster" for HTTPS. The images
therefore need neither curl nor wget.
*/}}
{{- define "roster.http" -}}
{{- if include "roster.https" . -}}
# ask ARGUMENTS: runs the command "roster". Sets $answer and $last, what was asked.
ask() {
  last="roster $*"
  answer=$(ROSTER_KEY=$API_KEY roster "$@")
}
{{- else -}}
# http METHOD HOST PORT PATH [JSON]: sets $status, $answer and $last, what was asked.
http() {
  local body=${5:-} reply
  exec 3<>"/dev/tcp/$2/$3" || { echo "no connection to $2:$3"; exit 1; }
  printf '%s %s HTTP/1.0\r\nHost: %s\r\nAuthorization: Bearer %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s' \
    "$1" "$4" "$2" "$API_KEY" "${#body}" "$body" >&3
  reply=$(timeout 20 cat <&3 | tr -d '\r')
  exec 3>&-
  status=${reply#HTTP/1.? }
  status=${status%%[!0-9]*}
  answer=${reply#*$'\n\n'}
  last="$1 $4: $status"
}
{{- end }}
fail() {
  echo "$1"
  echo "$last"
  echo "$answer"
  exit 1
}
{{- end }}
