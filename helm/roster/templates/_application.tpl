{{/*
One application, of (dict "root" $ "part" "registry-server" "port" 8760 "values" .Values.registryServer "environment" "- name: ...").
With "connectString" it connects elsewhere than to the members. "https" says what it is where the services have HTTPS: "server" or "caller".
A server shows ZooKeeper the certificate of the services, and all others that of the applications.
*/}}
{{- define "roster.application" -}}
{{- $root := .root -}}
{{- $name := include "roster.name" (list $root .part) -}}
{{- $labels := include "roster.labels" (list $root .part) -}}
{{- $selector := include "roster.selector" (list $root .part) -}}
{{- $https := and (include "roster.tls" (list $root "offered")) (.https | default "") -}}
{{- $server := eq (.https | default "") "server" -}}
{{- $certificate := list $root ($server | ternary "services" "applications") -}}
{{- $ports := $server | ternary (include "roster.servicePorts" $root) "http" | splitList " " -}}
{{- $numbers := dict "http" .port "https" (include "roster.httpsPort" .port) -}}
{{- $main := first $ports -}}
{{- $own := dict "root" $root "https" $https "certificate" $certificate "port" .port "first" (get $numbers $main) "both" (rest $ports) "connectString" .connectString "environment" .environment -}}
{{- $pod := dict "root" $root "part" .part "values" .values "image" (include "roster.image" (list .values.image $root)) "labels" (include "roster.clientLabel" . | fromYaml) -}}
{{- $_ := set $pod "variables" (include "roster.applicationVariables" $own) -}}
{{- $_ = set $pod "mounts" (include "roster.clientMounts" $own) -}}
{{- $_ = set $pod "volumes" (include "roster.clientVolumes" $own) -}}
{{ include "roster.accountAndBudget" (list $root .part) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  selector: {{- $selector | nindent 4 }}
  ports:
    {{- range $ports }}
    - name: {{ . }}
      port: {{ get $numbers . }}
      targetPort: {{ . }}
      {{- if eq . "https" }}
      appProtocol: https
      {{- end }}
    {{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  replicas: {{ .values.replicas }}
  # As long as helm waits by the documentation. By default, Kubernetes gives up after ten minutes.
  progressDeadlineSeconds: 900
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata: {{- include "roster.podMetadata" $pod | nindent 6 }}
    spec:
      {{- include "roster.podSpec" $pod | nindent 6 }}
      # The pause before the stop, and then at most 30 s in which the application leaves and ends the requests under way.
      terminationGracePeriodSeconds: 45
      containers:
        - name: {{ .part }}
          {{- include "roster.container" $pod | nindent 10 }}
          ports:
            {{- range $ports }}
            - name: {{ . }}
              containerPort: {{ get $numbers . }}
            {{- end }}
          startupProbe:
            httpGet:
              path: /actuator/health/liveness
              port: {{ $main }}
              scheme: {{ upper $main }}
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 600
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: {{ $main }}
              scheme: {{ upper $main }}
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: {{ $main }}
              scheme: {{ upper $main }}
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            preStop:
              exec:
                # Until every node has taken this pod out of the Service: a new request finds another one.
                command: [sleep, "5"]
          resources: {{- toYaml .values.resources | nindent 12 }}
      {{- include "roster.volumes" $pod | nindent 6 }}
{{- end }}

{{- define "roster.applicationVariables" -}}
# The application listens on loopback alone unless it is told otherwise.
- name: SERVER_ADDRESS
  value: 0.0.0.0
- name: SERVER_PORT
  value: {{ .first | quote }}
{{- if .both }}
- name: ROSTER_ACCESS_PLAINPORT
  value: {{ .port | quote }}
{{- end }}
- name: SPRING_CLOUD_ZOOKEEPER_CONNECT_STRING
  value: {{ .connectString | default (include "roster.connectString" .root) | quote }}
- name: JAVA_TOOL_OPTIONS
  value: "-XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError {{ include "roster.dnsFlags" . }}"
{{- with .environment | default "" | trim }}
{{ . }}
{{- end }}
{{- with include "roster.tlsEnvironment" .certificate | trim }}
{{ . }}
{{- end }}
{{- if .https }}
{{ include "roster.httpsEnvironment" (list .root .https) }}
{{- end }}
{{- end }}

{{/* Of an application or a test: (dict "root" $ "https" "caller" "certificate" (list $ "applications")). */}}
{{- define "roster.clientMounts" -}}
- {name: tmp, mountPath: /tmp}
{{- if include "roster.ensembleTls" (list .root "preferred") }}
{{ include "roster.tlsMount" .root }}
{{- end }}
{{- if .https }}
{{ include "roster.httpsMounts" .root }}
{{- end }}
{{- end }}

{{- define "roster.clientVolumes" -}}
- {name: tmp, emptyDir: {}}
{{- if include "roster.ensembleTls" (list .root "preferred") }}
{{ include "roster.tlsVolume" .certificate }}
{{- end }}
{{- if .https }}
{{ include "roster.httpsVolumes" (list .root .https) }}
{{- end }}
{{- end }}
