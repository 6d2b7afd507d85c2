{{- if not .Values.externalEnsemble.connectString }}
{{- $members := int .Values.zookeeper.members }}
{{- include "roster.checkMembers" (list $ $members) }}
{{- if .Release.IsUpgrade }}
{{- include "roster.checkName" $ }}
{{- include "roster.checkVolumes" $ }}
{{- include "roster.checkTlsStep" $ }}
{{- end }}
{{- include "roster.zookeeperServers" (dict "root" $ "part" "zookeeper" "service" "zookeeper-headless" "replicas" $members "start" (include "roster.startMember" $) "keep" true) }}
---
{{- /* What the data on the volumes need. It stays after an uninstallation, as they do. */}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "roster.name" (list $ "zookeeper-volumes") }}
  labels: {{- omit (include "roster.labels" (list $ "zookeeper") | fromYaml) "helm.sh/chart" | toYaml | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
data:
  members: {{ $members | quote }}
  users: {{ include "roster.users" $ | quote }}
{{- end }}
{{/* To whom the znodes belong: "certificates", the name of a Secret, or nobody. */}}
{{- define "roster.users" -}}
{{- if .Values.ensembleAccess.byCertificate }}certificates{{ else if .Values.ensembleAccess.enabled }}{{ include "roster.ensembleSecret" . }}{{ end -}}
{{- end }}
{{/* A member's id is its ordinal + 1; the image writes it to /data/myid where there is none. */}}
{{- define "roster.startMember" -}}
{{- if include "roster.tls" (list . "offered") -}}
{{ include "roster.tlsFiles" . }}
{{ include "roster.ownConfig" . }}
ZOO_MY_ID=$((${HOSTNAME##*-} + 1)) exec /docker-entrypoint.sh zkServer.sh start-foreground /tmp/zoo.cfg
{{- else -}}
ZOO_MY_ID=$((${HOSTNAME##*-} + 1)) exec /docker-entrypoint.sh zkServer.sh start-foreground
{{- end -}}
{{- end }}
{{/*
Refuses a number of members that could lose data, of (list $ 4). While members restart one by one, old ones count a majority of the old
list, and new ones of the new list. From 3 to 5 these can be two leaders at once: two old members, and three others. Where the numbers
differ by one, every two majorities share a member. A single member has no majority to share.

The configuration says how many there are: the StatefulSet may be away, or have no pods, while somebody changes its volumes or restores a
backup. After an uninstallation, the record of the volumes says it. An older chart left none: then the volumes say it, but those of removed members stay.
*/}}
{{- define "roster.checkMembers" -}}
{{- $root := index . 0 -}}
{{- $members := index . 1 -}}
{{- $known := (lookup "v1" "ConfigMap" $root.Release.Namespace (include "roster.name" (list $root "zookeeper"))).data | default dict -}}
{{- $before := len (regexFindAll "(?m)^server\\." (index $known "zoo.cfg" | default "") -1) -}}
{{- $name := include "roster.name" (list $root "zookeeper") -}}
{{- $volumes := 0 -}}
{{- range until 7 -}}
{{- with (lookup "v1" "PersistentVolumeClaim" $root.Release.Namespace (printf "data-%s-%d" $name .)).metadata -}}
{{- $volumes = add $volumes (empty .deletionTimestamp | ternary 1 0) -}}
{{- end -}}
{{- end -}}
{{- $record := (lookup "v1" "ConfigMap" $root.Release.Namespace (printf "%s-volumes" $name)).data | default dict -}}
{{- $pods := ((lookup "apps/v1" "StatefulSet" $root.Release.Namespace $name).spec | default dict).replicas | default $before | int -}}
{{- $delete := printf "If the data are not needed: kubectl -n %s delete pvc -l app.kubernetes.io/instance=%s,app.kubernetes.io/name=zookeeper" $root.Release.Namespace $root.Release.Name -}}
{{- if and $volumes $record.users -}}
{{- $users := include "roster.users" $root -}}
{{- if ne (eq $users "certificates") (eq $record.users "certificates") -}}
{{- fail (printf "ensembleAccess.byCertificate cannot change: the znodes on the volumes belong to the present users. %s" $delete) -}}
{{- else if not $users -}}
{{- fail (printf "ensembleAccess.enabled cannot become false: the services could not read their znodes on the volumes. If you have opened all ACLs, delete the ConfigMap %s-volumes first. %s" $name $delete) -}}
{{- else if and (eq $users $record.users) (eq $users (include "roster.secretName" (list $root "zookeeper"))) (not (lookup "v1" "Secret" $root.Release.Namespace $users)) -}}
{{- fail (printf "The Secret %s is missing, and the znodes on the volumes belong to its users. Restore it. %s" $users $delete) -}}
{{- end -}}
{{- end -}}
{{- if not $before -}}
{{- $old := $record.members | default $volumes | int -}}
{{- if and $volumes (empty $record | ternary (or (ne (eq $old 1) (eq $members 1)) (gt $members (add1 $old))) (ne $old $members)) -}}
{{- fail (printf "zookeeper.members is %d, and the volumes of %d are there already: data would be lost. Install with the old number. %s" $members $old $delete) -}}
{{- end -}}
{{- else if and (ne $before $members) (ne $pods $before) (ne $pods $members) -}}
{{- fail (printf "zookeeper.members cannot change to %d: the step to %d has not ended, and two majorities could form. Repeat that step first." $members $before) -}}
{{- else if and (ne $before $members) (or (eq 1 $before $members) (gt (sub (max $before $members) (min $before $members)) 1)) -}}
{{- fail (printf "zookeeper.members cannot change from %d to %d: two majorities could form, and data would be lost. Between 3 and 7, change it by one, and wait for the end of each upgrade. A single member stays alone." $before $members) -}}
{{- end -}}
{{- end }}
{{/* Refuses another name: the members would begin with empty volumes. */}}
{{- define "roster.checkName" -}}
{{- $name := include "roster.name" (list $ "zookeeper") -}}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items -}}
{{- $labels := .metadata.labels | default dict -}}
{{- if and (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) (eq (get $labels "app.kubernetes.io/name") "zookeeper") (eq (get $labels "app.kubernetes.io/part-of") "roster") (ne .metadata.name $name) -}}
{{- fail (printf "fullnameOverride cannot change: the members %s would be replaced by the empty members %s." .metadata.name $name) -}}
{{- end -}}
{{- end -}}
{{- end }}
{{/* Refuses other volumes than the StatefulSet has: Kubernetes would refuse them, too, but only after a part of the upgrade. */}}
{{- define "roster.checkVolumes" -}}
{{- $name := include "roster.name" (list $ "zookeeper") -}}
{{- $wanted := dict "data" .Values.zookeeper.storage "datalog" .Values.zookeeper.logStorage -}}
{{- range ((lookup "apps/v1" "StatefulSet" .Release.Namespace $name).spec | default dict).volumeClaimTemplates -}}
{{- $storage := index $wanted .metadata.name -}}
{{- $size := .spec.resources.requests.storage -}}
{{- if or (ne (.spec.storageClassName | default "") $storage.className) (ne (include "roster.bytes" $size) (include "roster.bytes" $storage.size)) -}}
{{- fail (printf "Kubernetes cannot change the volumes of the StatefulSet %s: %q has the size %s and the class %q. Delete the StatefulSet without its pods, and upgrade again: kubectl -n %s delete statefulset %s --cascade=orphan. Then give each member its new volumes: \"Change the volumes\" in src/docs/how-to/kubernetes.md." $name .metadata.name $size (.spec.storageClassName | default "") $.Release.Namespace $name) -}}
{{- end -}}
{{- end -}}
{{- end }}
{{/* A quantity as a number: 4096Mi is 4Gi. */}}
{{- define "roster.bytes" -}}
{{- $unit := regexFind "[a-zA-Z]+$" . -}}
{{- $factor := index (dict "" 1.0 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 1024.0 "Mi" 1048576.0 "Gi" 1073741824.0 "Ti" 1099511627776.0 "Pi" 1125899906842624.0) $unit -}}
{{ mulf (trimSuffix $unit . | float64) $factor | printf "%.0f" }}
{{- end }}
