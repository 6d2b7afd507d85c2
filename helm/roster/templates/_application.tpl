{{/*
Renders the Deployment, Service, ServiceAccount and PodDisruptionBudget of an application.
Arguments:
  root           the chart's context
  part           the application's name, such as "registry-server"
  port           the HTTP port
  values         the application's values, such as .Values.registryServer
  environment    additional environment variables, as YAML
  connectString  optional: the ZooKeeper servers to use instead of the members
  https          optional: the application's role if HTTPS is enabled, "server" or "caller"

A "server" presents the services' certificate to ZooKeeper. All others present the applications' certificate.
*/}}
{{- define "roster.application" -}}
{{- $root := .root -}}
{{- $name := include "roster.name" (dict "root" $root "part" .part) -}}
{{- $labels := include "roster.labels" (dict "root" $root "part" .part) -}}
{{- $selector := include "roster.selector" (dict "root" $root "part" .part) -}}
{{- $https := and (include "roster.tls" (dict "root" $root "atLeast" "offered")) (.https | default "") -}}
{{- $server := eq (.https | default "") "server" -}}
{{- $certificate := dict "root" $root "kind" ($server | ternary "services" "applications") -}}
{{- $ports := $server | ternary (include "roster.servicePorts" $root) "http" | splitList " " -}}
{{- $numbers := dict "http" .port "https" (include "roster.httpsPort" .port) -}}
{{- $main := first $ports -}}
{{- $client := dict
  "root" $root
  "https" $https
  "certificate" $certificate
  "mainPort" (get $numbers $main)
  "plainPort" .port
  "hasBothPorts" (gt (len $ports) 1)
  "installationName" (and $server $root.Values.installationName)
  "connectString" .connectString
  "environment" .environment -}}
{{- $pod := dict
  "root" $root
  "part" .part
  "values" .values
  "image" (include "roster.image" (dict "root" $root "image" .values.image))
  "labels" (include "roster.clientLabel" . | fromYaml)
  "variables" (include "roster.applicationVariables" $client)
  "mounts" (include "roster.clientMounts" $client)
  "volumes" (include "roster.clientVolumes" $client) -}}
{{ include "roster.accountAndBudget" (dict "root" $root "part" .part) }}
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
  # Matches the timeout of the helm commands in the documentation. Kubernetes' default is ten minutes.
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
      # Covers the preStop pause, and up to 30 s in which the application deregisters and completes its requests.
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
                # Waits until every node has removed this pod from the Service, so that new requests go to other pods.
                command: [sleep, "5"]
          resources: {{- toYaml .values.resources | nindent 12 }}
      {{- include "roster.volumes" $pod | nindent 6 }}
{{- end }}

{{- define "roster.applicationVariables" -}}
# By default, the application listens only on the loopback address.
- name: SERVER_ADDRESS
  value: 0.0.0.0
- name: SERVER_PORT
  value: {{ .mainPort | quote }}
{{- if .hasBothPorts }}
- name: ROSTER_ACCESS_PLAINPORT
  value: {{ .plainPort | quote }}
{{- end }}
- name: SPRING_CLOUD_ZOOKEEPER_CONNECT_STRING
  value: {{ .connectString | default (include "roster.connectString" .root) | quote }}
- name: JAVA_TOOL_OPTIONS
  value: "-XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError {{ include "roster.dnsFlags" . }}"
{{- if include "roster.keepsAddresses" .root }}
- name: ROSTER_ZOOKEEPER_KEEPADDRESSES
  value: "true"
{{- end }}
{{- with .installationName }}
- name: ROSTER_INSTALLATION_NAME
  value: {{ quote . }}
{{- end }}
{{- with .environment | default "" | trim }}
{{ . }}
{{- end }}
{{- with include "roster.tlsEnvironment" .certificate | trim }}
{{ . }}
{{- end }}
{{- if .https }}
{{ include "roster.httpsEnvironment" (dict "root" .root "role" .https) }}
{{- end }}
{{- end }}

{{/*
The next two templates render the volume mounts and the volumes of an application or a test.
Arguments: root, https ("server", "caller" or empty), certificate (the arguments of roster.tlsVolume).
*/}}
{{- define "roster.clientMounts" -}}
- {name: tmp, mountPath: /tmp}
{{- if include "roster.ensembleTls" (dict "root" .root "atLeast" "preferred") }}
{{ include "roster.tlsMount" .root }}
{{- end }}
{{- if .https }}
{{ include "roster.httpsMounts" .root }}
{{- end }}
{{- end }}

{{- define "roster.clientVolumes" -}}
- {name: tmp, emptyDir: {}}
{{- if include "roster.ensembleTls" (dict "root" .root "atLeast" "preferred") }}
{{ include "roster.tlsVolume" .certificate }}
{{- end }}
{{- if .https }}
{{ include "roster.httpsVolumes" (dict "root" .root "role" .https) }}
{{- end }}
{{- end }}
