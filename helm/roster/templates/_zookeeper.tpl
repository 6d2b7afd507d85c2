{{/*
ZooKeeper servers of one kind, of (dict "root" $ "part" "zookeeper" "service" "zookeeper-headless" "replicas" 3 "start" "…" "keep" true).
The last one says whether their data outlive them.
*/}}
{{- define "roster.zookeeperServers" -}}
{{- $root := .root -}}
{{- $values := $root.Values.zookeeper -}}
{{- $name := include "roster.name" (list $root .part) -}}
{{- $labels := include "roster.labels" (list $root .part) -}}
{{- $selector := include "roster.selector" (list $root .part) -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
automountServiceAccountToken: false
---
apiVersion: {{ include "roster.budgetApiVersion" $root }}
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- $selector | nindent 6 }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  replicas: {{ .replicas }}
  serviceName: {{ include "roster.name" (list $root .service) }}
  # One after the other would wait for ever: the first is not ready before the second is there.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  template:
    metadata:
      labels: {{- $labels | nindent 8 }}
      annotations:
        # A change of the configuration restarts the members, one at a time.
        checksum/config: {{ include (print $root.Template.BasePath "/zookeeper-config.yaml") $root | sha256sum }}
    spec:
      serviceAccountName: {{ $name }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      {{- include "roster.pullSecrets" $root | nindent 6 }}
      terminationGracePeriodSeconds: 30
      {{- include "roster.spread" (list $root .part) | nindent 6 }}
      securityContext: {{- include "roster.podSecurity" . | nindent 8 }}
      containers:
        - name: zookeeper
          image: {{ include "roster.zookeeperImage" $root | quote }}
          imagePullPolicy: {{ $root.Values.imagePullPolicy }}
          command:
            - bash
            - -c
            - |- {{- .start | nindent 14 }}
          env:
            - name: ZK_SERVER_HEAP
              value: {{ $values.heapMiB | quote }}
            - name: SERVER_JVMFLAGS
              value: "-XX:+ExitOnOutOfMemoryError {{ include "roster.dnsFlags" . }}"
            # It would be open to the pod's network.
            - name: JMXDISABLE
              value: "true"
            {{- if include "roster.tls" (list $root "offered") }}
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            {{- end }}
          ports:
            - name: client
              containerPort: 2181
            - name: quorum
              containerPort: 2888
            - name: election
              containerPort: 3888
            - name: metrics
              containerPort: 7000
          # The port opens when the database has been read, which takes its time where there is much of it.
          startupProbe:
            {{- include "roster.portProbe" $root | nindent 12 }}
            periodSeconds: 2
            failureThreshold: 150
          # Alive, with or without a quorum: killing members that wait for one would keep it from coming back.
          livenessProbe:
            {{- include "roster.portProbe" $root | nindent 12 }}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Part of a quorum: "ruok" says imok without one. With bash alone, which the image's own scripts need.
          readinessProbe:
            exec:
              command: [bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/2181; printf srvr >&3; grep -q ^Mode: <&3']
            periodSeconds: 3
            timeoutSeconds: 5
          securityContext: {{- include "roster.containerSecurity" . | nindent 12 }}
          resources: {{- toYaml $values.resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /data
            - name: datalog
              mountPath: /datalog
            - name: config
              mountPath: /conf/zoo.cfg
              subPath: zoo.cfg
              readOnly: true
            - name: scratch
              mountPath: /logs
              subPath: logs
            - name: scratch
              mountPath: /tmp
              subPath: tmp
            {{- if include "roster.tls" (list $root "offered") }}
            {{- include "roster.tlsMount" $root | nindent 12 }}
            {{- end }}
      volumes:
        - name: config
          configMap:
            name: {{ include "roster.name" (list $root "zookeeper") }}
        - name: scratch
          emptyDir: {}
        {{- if include "roster.tls" (list $root "offered") }}
        {{- include "roster.tlsVolume" (list $root "zookeeper") | nindent 8 }}
        {{- end }}
        {{- if not .keep }}
        - name: data
          emptyDir: {}
        - name: datalog
          emptyDir: {}
        {{- end }}
  {{- if .keep }}
  volumeClaimTemplates:
    {{- range $volume, $storage := dict "data" $values.storage "datalog" $values.logStorage }}
    - metadata:
        name: {{ $volume }}
        labels: {{- $selector | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ $storage.size }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Whether the port is open. On the port with TLS, ZooKeeper would log an error for each probe. */}}
{{- define "roster.portProbe" -}}
{{- if include "roster.tls" (list . "required") -}}
exec:
  command: [bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/2181']
{{- else -}}
tcpSocket:
  port: client
{{- end -}}
{{- end }}

{{- define "roster.zookeeperImage" -}}
{{ .Values.zookeeper.image.repository }}:{{ .Values.zookeeper.image.tag }}
{{- end }}
