{{- if not .Values.externalEnsemble.connectString }}
{{- $members := int .Values.zookeeper.members }}
{{- include "roster.checkMembers" (list $ $members) }}
{{- if .Release.IsUpgrade }}
{{- include "roster.checkVolumes" $ }}
{{- include "roster.checkTlsStep" $ }}
{{- end }}
{{- include "roster.zookeeperServers" (dict "root" $ "part" "zookeeper" "service" "zookeeper-headless" "replicas" $members "start" (include "roster.startMember" $) "keep" true) }}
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
backup. After an uninstallation, only the volumes say it. Those of removed members stay, so there may have been fewer members.
*/}}
{{- define "roster.checkMembers" -}}
{{- $root := index . 0 -}}
{{- $members := index . 1 -}}
{{- $known := (lookup "v1" "ConfigMap" $root.Release.Namespace (include "roster.name" (list $root "zookeeper"))).data | default dict -}}
{{- $before := len (regexFindAll "(?m)^server\\." (index $known "zoo.cfg" | default "") -1) -}}
{{- if not $before -}}
{{- range until 7 -}}
{{- $name := printf "data-%s-%d" (include "roster.name" (list $root "zookeeper")) . -}}
{{- with $root }}{{ with (lookup "v1" "PersistentVolumeClaim" .Release.Namespace $name).metadata -}}
{{- $before = add $before (empty .deletionTimestamp | ternary 1 0) -}}
{{- end }}{{ end -}}
{{- end -}}
{{- if and $before (or (ne (eq $before 1) (eq $members 1)) (gt $members (add1 $before))) -}}
{{- fail (printf "zookeeper.members is %d, and the volumes of %d are there already: data would be lost. Install with the old number. If the data are not needed: kubectl -n %s delete pvc -l app.kubernetes.io/instance=%s" $members $before $root.Release.Namespace $root.Release.Name) -}}
{{- end -}}
{{- else if and (ne $before $members) (or (eq 1 $before $members) (gt (sub (max $before $members) (min $before $members)) 1)) -}}
{{- fail (printf "zookeeper.members cannot change from %d to %d: two majorities could form, and data would be lost. Between 3 and 7, change it by one, and wait for the end of each upgrade. A single member stays alone." $before $members) -}}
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
