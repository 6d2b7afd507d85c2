{{/* A pod of "helm test", of (dict "root" $ "name" "test-locks" "image" "…" "environment" "- name: …" "script" "…"). */}}
{{- define "roster.test" -}}
{{- $https := include "roster.https" .root -}}
{{- $memory := empty $https | ternary "192Mi" "384Mi" -}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "roster.name" (list .root .name) }}
  labels: {{- include "roster.labels" (list .root .name) | nindent 4 }}
    {{- include "roster.clientLabel" . | nindent 4 }}
  annotations:
    helm.sh/hook: test
    # "helm uninstall" leaves hooks alone. One that failed stays for its log, until the next test.
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  serviceAccountName: {{ include "roster.name" (list .root "registry-server") }}
  automountServiceAccountToken: false
  enableServiceLinks: false
  {{- include "roster.pullSecrets" .root | nindent 2 }}
  securityContext: {{- include "roster.podSecurity" . | nindent 4 }}
  {{- if $https }}
  # The shell has no TLS, and ZooKeeper's image has no command "roster".
  initContainers:
    - name: command
      image: {{ include "roster.testImage" .root | quote }}
      imagePullPolicy: {{ .root.Values.imagePullPolicy }}
      command: [cp, /usr/local/bin/roster, /usr/local/share/roster/roster-command.jar, /programs]
      securityContext: {{- include "roster.containerSecurity" . | nindent 8 }}
      resources: {{- include "roster.testResources" $memory | nindent 8 }}
      volumeMounts:
        - name: programs
          mountPath: /programs
  {{- end }}
  containers:
    - name: test
      image: {{ .image | quote }}
      imagePullPolicy: {{ .root.Values.imagePullPolicy }}
      env:
        - name: JAVA_TOOL_OPTIONS
          value: -Xmx96m
        {{- with .environment | default "" | trim }}
        {{- . | nindent 8 }}
        {{- end }}
      command:
        - bash
        - -c
        - | {{- .script | nindent 10 }}
      securityContext: {{- include "roster.containerSecurity" . | nindent 8 }}
      resources: {{- include "roster.testResources" $memory | nindent 8 }}
      volumeMounts:
        - name: tmp
          mountPath: /tmp
        - name: tmp
          mountPath: /logs
        {{- if include "roster.tls" (list .root "preferred") }}
        {{- include "roster.tlsMount" .root | nindent 8 }}
        {{- end }}
        {{- if $https }}
        - name: programs
          mountPath: /usr/local/bin
        {{- include "roster.httpsMounts" .root | nindent 8 }}
        {{- end }}
  volumes:
    - name: tmp
      emptyDir: {}
    {{- if include "roster.tls" (list .root "preferred") }}
    {{- include "roster.tlsVolume" (list .root "applications") | nindent 4 }}
    {{- end }}
    {{- if $https }}
    - name: programs
      emptyDir: {}
    {{- include "roster.httpsVolumes" (list .root "caller") | nindent 4 }}
    {{- end }}
{{- end }}

{{- define "roster.testImage" -}}
{{ .Values.registryServer.image.repository }}:{{ .Values.registryServer.image.tag | default .Chart.AppVersion }}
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
