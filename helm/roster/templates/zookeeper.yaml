{{- if not .Values.externalEnsemble.connectString }}
{{- $members := int .Values.zookeeper.members }}
{{- include "roster.checkMembers" (dict "root" $ "members" $members) }}
{{- if .Release.IsUpgrade }}
{{- include "roster.checkName" $ }}
{{- include "roster.checkVolumes" $ }}
{{- include "roster.checkTlsStep" $ }}
{{- end }}
{{- include "roster.zookeeperServers" (dict
  "root" $
  "part" "zookeeper"
  "service" "zookeeper-headless"
  "replicas" $members
  "start" (include "roster.startMember" $)
  "keep" true) }}
---
{{- /* Records the settings that the data on the volumes depends on. Like them, it remains after "helm uninstall". */}}
{{- $labels := include "roster.labels" (dict "root" $ "part" "zookeeper") | fromYaml }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "roster.name" (dict "root" $ "part" "zookeeper-volumes") }}
  labels: {{- omit $labels "helm.sh/chart" | toYaml | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
data:
  members: {{ $members | quote }}
  users: {{ include "roster.users" $ | quote }}
{{- end }}
{{/* Returns who owns the znodes: "certificates", the name of the Secret with the users, or nothing. */}}
{{- define "roster.users" -}}
{{- if .Values.ensembleAccess.byCertificate -}}
certificates
{{- else if .Values.ensembleAccess.enabled -}}
{{ include "roster.ensembleSecret" . }}
{{- end -}}
{{- end }}
{{/*
Begins a member's start script. The id is the ordinal + 1. The image writes it to /data/myid if that is missing.
*/}}
{{- define "roster.startMember" -}}
{{- if include "roster.tls" (dict "root" . "atLeast" "offered") -}}
{{ include "roster.tlsFiles" . }}
{{ include "roster.ownConfig" . }}
set -- /tmp/zoo.cfg
{{- else -}}
set -- /conf/zoo.cfg
{{- end }}
{{- range until (int .Values.zookeeper.members) }} {{ include "roster.member" (dict "root" $ "ordinal" .) }}{{ end }}
export ZOO_MY_ID=$((${HOSTNAME##*-} + 1))
{{- end }}
{{/*
Fails if the number of members could cause data loss, or if the users that own the stored znodes would be lost.
Also fails if the single member of a new installation could not start.
Arguments: root, members (the requested number).

During a rolling restart, old members count a majority of the old list, and new members a majority of the new list. A
change from 3 to 5 allows two leaders at once: one of two old members, and one of the three others. If the numbers
differ by one, any two majorities share a member. A single member runs standalone, so it has no majority to share.

The current number is read from zoo.cfg, because the StatefulSet may be deleted or scaled to zero while an operator
changes its volumes or restores a backup. After "helm uninstall", the number is read from the ConfigMap
"zookeeper-volumes". Volumes can exist without that ConfigMap. In that case they are counted, although they
include the volumes of removed members.
*/}}
{{- define "roster.checkMembers" -}}
{{- $root := .root -}}
{{- $members := .members -}}
{{- $namespace := $root.Release.Namespace -}}
{{- $name := include "roster.name" (dict "root" $root "part" "zookeeper") -}}
{{- $known := (lookup "v1" "ConfigMap" $namespace $name).data | default dict -}}
{{- $before := len (regexFindAll "(?m)^server\\." (index $known "zoo.cfg" | default "") -1) -}}
{{- $volumes := 0 -}}
{{- range until 7 -}}
{{- with (lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s-%d" $name .)).metadata -}}
{{- $volumes = add $volumes (empty .deletionTimestamp | ternary 1 0) -}}
{{- end -}}
{{- end -}}
{{- $record := (lookup "v1" "ConfigMap" $namespace (printf "%s-volumes" $name)).data | default dict -}}
{{- $statefulSet := (lookup "apps/v1" "StatefulSet" $namespace $name).spec | default dict -}}
{{- $pods := $statefulSet.replicas | default $before | int -}}
{{- $selector := printf "app.kubernetes.io/instance=%s,app.kubernetes.io/name=zookeeper" $root.Release.Name -}}
{{- $deleteHint := printf "If the data are not needed: kubectl -n %s delete pvc -l %s" $namespace $selector -}}

{{- $needsData := contains "-Dzookeeper.db.autocreate=false" (toJson $root.Values.zookeeper.env) -}}
{{- if and $root.Release.IsInstall (not $volumes) (eq $members 1) $needsData -}}
{{- /* Without a cluster, the volumes are unknown. Only a cluster returns "items", even for an empty list. */ -}}
{{- if hasKey (lookup "apps/v1" "StatefulSet" $namespace "") "items" -}}
{{- fail (cat
  "zookeeper.env has -Dzookeeper.db.autocreate=false, so a single new member would wait for data that nobody has."
  "Install without this flag.") -}}
{{- end -}}
{{- end -}}

{{- if and $volumes $record.users -}}
{{- $users := include "roster.users" $root -}}
{{- $generatedSecret := include "roster.secretName" (dict "root" $root "suffix" "zookeeper") -}}
{{- $keepsGeneratedSecret := and (eq $users $record.users) (eq $users $generatedSecret) -}}
{{- if ne (eq $users "certificates") (eq $record.users "certificates") -}}
{{- fail (cat
  "ensembleAccess.byCertificate cannot change: the znodes on the volumes belong to the present users."
  $deleteHint) -}}
{{- else if not $users -}}
{{- fail (cat
  "ensembleAccess.enabled cannot become false: the services could not read their znodes on the volumes."
  (printf "If you have opened all ACLs, delete the ConfigMap %s-volumes first." $name)
  $deleteHint) -}}
{{- else if and $keepsGeneratedSecret (not (lookup "v1" "Secret" $namespace $users)) -}}
{{- fail (cat
  (printf "The Secret %s is missing, and the znodes on the volumes belong to its users. Restore it." $users)
  $deleteHint) -}}
{{- end -}}
{{- end -}}

{{- $difference := sub (max $before $members) (min $before $members) -}}
{{- if not $before -}}
{{- $old := $record.members | default $volumes | int -}}
{{- $changesStandalone := ne (eq $old 1) (eq $members 1) -}}
{{- $addsSeveral := gt $members (add1 $old) -}}
{{- $losesData := empty $record | ternary (or $changesStandalone $addsSeveral) (ne $old $members) -}}
{{- if and $volumes $losesData -}}
{{- fail (cat
  (printf "zookeeper.members is %d, and the volumes of %d are there already: data would be lost." $members $old)
  "Install with the old number."
  $deleteHint) -}}
{{- end -}}
{{- else if and (ne $before $members) (ne $pods $before) (ne $pods $members) -}}
{{- fail (cat
  (printf "zookeeper.members cannot change to %d: the step to %d has not ended," $members $before)
  "and two majorities could form. Repeat that step first.") -}}
{{- else if and (ne $before $members) (or (eq 1 $before $members) (gt $difference 1)) -}}
{{- fail (cat
  (printf "zookeeper.members cannot change from %d to %d:" $before $members)
  "two majorities could form, and data would be lost."
  "Between 3 and 7, change it by one, and wait for the end of each upgrade. A single member stays alone.") -}}
{{- end -}}
{{- end }}
{{/* Fails if an upgrade renames the StatefulSet, because the new members would start with empty volumes. */}}
{{- define "roster.checkName" -}}
{{- $name := include "roster.name" (dict "root" $ "part" "zookeeper") -}}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items -}}
{{- $labels := .metadata.labels | default dict -}}
{{- $isOwnEnsemble := and
  (eq (get $labels "app.kubernetes.io/instance") $.Release.Name)
  (eq (get $labels "app.kubernetes.io/name") "zookeeper")
  (eq (get $labels "app.kubernetes.io/part-of") "roster") -}}
{{- if and $isOwnEnsemble (ne .metadata.name $name) -}}
{{- fail (cat
  "fullnameOverride cannot change:"
  (printf "the members %s would be replaced by the empty members %s." .metadata.name $name)) -}}
{{- end -}}
{{- end -}}
{{- end }}
{{/*
Fails if an upgrade changes the size or the class of the StatefulSet's volumes. Kubernetes would also reject the change,
but only after a part of the upgrade has been applied.
*/}}
{{- define "roster.checkVolumes" -}}
{{- $name := include "roster.name" (dict "root" $ "part" "zookeeper") -}}
{{- $wanted := dict "data" .Values.zookeeper.storage "datalog" .Values.zookeeper.logStorage -}}
{{- range ((lookup "apps/v1" "StatefulSet" .Release.Namespace $name).spec | default dict).volumeClaimTemplates -}}
{{- $storage := index $wanted .metadata.name -}}
{{- $size := .spec.resources.requests.storage -}}
{{- $class := .spec.storageClassName | default "" -}}
{{- $changesSize := ne (include "roster.bytes" $size) (include "roster.bytes" $storage.size) -}}
{{- if or (ne $class $storage.className) $changesSize -}}
{{- fail (cat
  (printf "Kubernetes cannot change the volumes of the StatefulSet %s:" $name)
  (printf "%q has the size %s and the class %q." .metadata.name $size $class)
  "Delete the StatefulSet without its pods, and upgrade again:"
  (printf "kubectl -n %s delete statefulset %s --cascade=orphan." $.Release.Namespace $name)
  "Then give each member its new volumes: \"Change the volumes\" in src/docs/how-to/kubernetes-volumes.md.") -}}
{{- end -}}
{{- end -}}
{{- end }}
{{/* Converts the given quantity to bytes, so that 4096Mi equals 4Gi. */}}
{{- define "roster.bytes" -}}
{{- $unit := regexFind "[a-zA-Z]+$" . -}}
{{- $factors := dict
  "" 1.0 "m" 0.001
  "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15
  "Ki" 1024.0 "Mi" 1048576.0 "Gi" 1073741824.0 "Ti" 1099511627776.0 "Pi" 1125899906842624.0 -}}
{{- $factor := index $factors $unit -}}
{{ mulf (trimSuffix $unit . | float64) $factor | printf "%.0f" }}
{{- end }}
