{{/* A pod of "helm test", of (dict "root" $ "name" "test-locks" "image" "…" "environment" "- name: …" "script" "…"). */}}
{{- define "roster.test" -}}
{{- $https := include "roster.https" .root -}}
{{- $memory := empty $https | ternary "192Mi" "384Mi" -}}
{{- $own := dict "root" .root "https" (and $https "caller") "certificate" (list .root "applications") -}}
{{- $pod := dict "root" .root "part" .name "account" "registry-server" "image" .image "labels" (include "roster.clientLabel" . | fromYaml) -}}
{{- $_ := set $pod "variables" (printf "- {name: JAVA_TOOL_OPTIONS, value: -Xmx96m}\n%s" (.environment | default "")) -}}
{{- $_ = set $pod "mounts" (printf "%s\n- {name: tmp, mountPath: /logs}\n%s" (include "roster.clientMounts" $own) (and $https "- {name: programs, mountPath: /usr/local/bin}")) -}}
{{- $_ = set $pod "volumes" (printf "%s\n%s" (include "roster.clientVolumes" $own) (and $https "- {name: programs, emptyDir: {}}")) -}}
{{- /* "helm uninstall" leaves hooks alone. One that failed stays for its log, until the next test. */ -}}
{{- $_ = set $pod "annotations" (dict "helm.sh/hook" "test" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded") -}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "roster.name" (list .root .name) }}
  {{- include "roster.podMetadata" $pod | nindent 2 }}
spec:
  restartPolicy: Never
  {{- include "roster.podSpec" $pod | nindent 2 }}
  {{- if $https }}
  # The shell has no TLS, and ZooKeeper's image has no command "roster".
  initContainers:
    - name: command
      {{- include "roster.container" (dict "root" .root "image" (include "roster.testImage" .root) "mounts" "- {name: programs, mountPath: /programs}") | nindent 6 }}
      command: [cp, /usr/local/bin/roster, /usr/local/share/roster/roster-command.jar, /programs]
      resources: {{- include "roster.testResources" $memory | nindent 8 }}
  {{- end }}
  containers:
    - name: test
      {{- include "roster.container" $pod | nindent 6 }}
      command:
        - bash
        - -c
        - | {{- .script | nindent 10 }}
      resources: {{- include "roster.testResources" $memory | nindent 8 }}
  {{- include "roster.volumes" $pod | nindent 2 }}
{{- end }}

{{- define "roster.testImage" -}}
{{ include "roster.image" (list .Values.registryServer.image .) }}
{{- end }}

{{/* Of the memory, such as "192Mi". */}}
{{- define "roster.testResources" -}}
requests:
  cpu: 50m
  memory: {{ . }}
limits:
  memory: {{ . }}
{{- end }}

{{/* The shell's own way to ask an HTTP server, and the command for HTTPS: the images need neither curl nor wget. */}}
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
