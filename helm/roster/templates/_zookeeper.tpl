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
{{- $pod := dict "root" $root "part" .part "values" $values "image" (include "roster.zookeeperImage" $root) -}}
{{- $_ := set $pod "annotations" (dict "checksum/config" (include (print $root.Template.BasePath "/zookeeper-config.yaml") $root | sha256sum)) -}}
{{- $_ = set $pod "variables" (include "roster.zookeeperVariables" $root) -}}
{{- $_ = set $pod "mounts" (include "roster.zookeeperMounts" $root) -}}
{{- $_ = set $pod "volumes" (include "roster.zookeeperVolumes" .) -}}
{{ include "roster.accountAndBudget" (list $root .part) }}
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
    # A change of the configuration changes an annotation, and so restarts the members, one at a time.
    metadata: {{- include "roster.podMetadata" $pod | nindent 6 }}
    spec:
      {{- include "roster.podSpec" $pod | nindent 6 }}
      terminationGracePeriodSeconds: 30
      containers:
        - name: zookeeper
          {{- include "roster.container" $pod | nindent 10 }}
          command:
            - bash
            - -c
            - |- {{- .start | nindent 14 }}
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
            exec:
              command: [bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/2181']
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          # Any answer, with or without a quorum: killing members that wait for one would keep it from coming back.
          # The system accepts connections for a frozen process, too. Only a timeout ends "read" with more than 128.
          livenessProbe:
            exec:
              command: [bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/2181 && printf srvr >&3 && { read -rt 8 -d "" -u 3; (($? < 128)); }']
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          # Part of a quorum: "ruok" says imok without one. Bash alone: a child process would outlive the timeout.
          readinessProbe:
            exec:
              command: [bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/2181 && printf srvr >&3 && read -rt 4 -d "" -u 3; [[ $REPLY == *Mode:* ]]']
            periodSeconds: 3
            timeoutSeconds: 5
          resources: {{- toYaml $values.resources | nindent 12 }}
      {{- include "roster.volumes" $pod | nindent 6 }}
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

{{- define "roster.zookeeperVariables" -}}
- name: ZK_SERVER_HEAP
  value: {{ .Values.zookeeper.heapMiB | quote }}
- name: SERVER_JVMFLAGS
  value: "-XX:+ExitOnOutOfMemoryError {{ include "roster.dnsFlags" . }}"
# It would be open to the pod's network.
- name: JMXDISABLE
  value: "true"
{{- if include "roster.tls" (list . "offered") }}
- name: POD_IP
  valueFrom: {fieldRef: {fieldPath: status.podIP}}
{{- end }}
{{- end }}

{{- define "roster.zookeeperMounts" -}}
- {name: data, mountPath: /data}
- {name: datalog, mountPath: /datalog}
- {name: config, mountPath: /conf/zoo.cfg, subPath: zoo.cfg, readOnly: true}
- {name: scratch, mountPath: /logs, subPath: logs}
- {name: scratch, mountPath: /tmp, subPath: tmp}
{{- if include "roster.tls" (list . "offered") }}
{{ include "roster.tlsMount" . }}
{{- end }}
{{- end }}

{{- define "roster.zookeeperVolumes" -}}
- {name: config, configMap: {name: {{ include "roster.name" (list .root "zookeeper") }}}}
- {name: scratch, emptyDir: {}}
{{- if include "roster.tls" (list .root "offered") }}
{{ include "roster.tlsVolume" (list .root "zookeeper") }}
{{- end }}
{{- if not .keep }}
- {name: data, emptyDir: {}}
- {name: datalog, emptyDir: {}}
{{- end }}
{{- end }}

{{- define "roster.zookeeperImage" -}}
{{ include "roster.image" (list .Values.zookeeper.image .) }}
{{- end }}
