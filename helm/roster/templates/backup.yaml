{{- $backup := .Values.backup }}
{{- $name := include "roster.backupName" $ }}
{{- $labels := include "roster.labels" (dict "root" $ "part" "backup") }}
{{- $storage := $backup.storage }}
{{- /* Without a schedule, the claim stays in the release as it was. Otherwise Helm could not roll back to it. */}}
{{- $known := dict }}
{{- /* With an external ensemble, users need no access to claims. */}}
{{- if not .Values.externalEnsemble.connectString }}
{{- $known = (lookup "v1" "PersistentVolumeClaim" .Release.Namespace $name) }}
{{- end }}
{{- $annotations := dig "metadata" "annotations" dict $known }}
{{- $isUnused := and
  (not $backup.schedule)
  (hasKey $annotations "roster/storage")
  (eq (get $annotations "meta.helm.sh/release-name") .Release.Name)
  (eq (dig "status" "phase" "" $known) "Bound") }}
{{- if $isUnused }}
{{- $storage = get $annotations "roster/storage" | fromJson }}
{{- end }}
{{- if or $backup.schedule $isUnused }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    roster/storage: {{ toJson $storage | quote }}
spec:
  accessModes: [ReadWriteOnce]
  {{- with $storage.className }}
  storageClassName: {{ . | quote }}
  {{- end }}
  resources:
    requests:
      storage: {{ $storage.size | quote }}
{{- end }}
{{- if $backup.schedule }}
---
apiVersion: {{ semverCompare ">=1.21.0-0" .Capabilities.KubeVersion.Version | ternary "batch/v1" "batch/v1beta1" }}
kind: CronJob
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  schedule: {{ $backup.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels: {{- $labels | nindent 8 }}
    spec:
      # A job that hangs would prevent all later backups.
      activeDeadlineSeconds: 3600
      template: {{- include "roster.backupPod" (dict "root" $ "script" (include "roster.backUp" $)) | nindent 8 }}
---
{{- /*
Most storage classes bind a claim only when a pod uses it, and "helm --wait" waits until the claim is bound. This Job
uses the claim at once. A Job's pod cannot be changed, so its name depends on the pod.
*/}}
{{- $pod := include "roster.backupPod" (dict "root" $ "script" "test -w /backups") }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-claim-{{ sha256sum $pod | trunc 8 }}
  labels: {{- $labels | nindent 4 }}
spec:
  template: {{- $pod | nindent 4 }}
{{- end }}

{{- /* Returns the name of the CronJob and its claim. It has a prefix, because other software has backups, too. */}}
{{- define "roster.backupName" -}}
{{ include "roster.secretName" (dict "root" . "suffix" "backup") }}
{{- end }}

{{- /*
Renders the script of the CronJob. The command writes a file "….part", and renames it when it is complete.

An old backup is deleted only if the next one is from the same installation. Otherwise all data was lost between the two,
or one of them cannot be read. Five such backups are kept: the largest, because repeated losses leave empty ones.
*/}}
{{- define "roster.backUp" -}}
set -e
installation() { roster inspect --json "$1" | grep -o '"installedAt": *"[^"]*"'; }
rm -f roster-*.part
roster backup "roster-$(date -u +%Y-%m-%dT%H%M%SZ).snapshot"
set -- roster-????-??-??T??????Z.snapshot
while [ $# -gt {{ int .Values.backup.keep }} ]; do
  if old=$(installation "$1") && [ "$old" = "$(installation "$2")" ]; then
    rm -v "$1"
  else
    mv -v "$1" "before-loss-$1"
  fi
  shift
done
ls -S | grep '^before-loss-roster-.*Z\.snapshot$' | tail -n +6 | while read -r file; do rm -v "$file"; done
{{- end }}

{{- /* Renders the template of a pod that runs a script in the folder of the backups. Arguments: root, script. */}}
{{- define "roster.backupPod" -}}
{{- $root := .root -}}
{{- $pod := dict
  "root" $root
  "part" "backup"
  "account" "registry-server"
  "values" $root.Values.backup
  "image" (include "roster.image" (dict "root" $root "image" $root.Values.registryServer.image))
  "variables" (include "roster.backupVariables" $root)
  "mounts" (include "roster.backupMounts" $root)
  "volumes" (include "roster.backupVolumes" $root) -}}
metadata: {{- include "roster.podMetadata" $pod | nindent 2 }}
spec:
  restartPolicy: Never
  {{- include "roster.podSpec" $pod | nindent 2 }}
  containers:
    - name: backup
      {{- include "roster.container" $pod | nindent 6 }}
      workingDir: /backups
      command:
        - sh
        - -c
        - | {{- .script | nindent 10 }}
      {{- with $root.Values.backup.resources }}
      resources: {{- toYaml . | nindent 8 }}
      {{- else }}
      resources: {{- include "roster.testResources" $root | nindent 8 }}
      {{- end }}
  {{- include "roster.volumes" $pod | nindent 2 }}
{{- end }}

{{- define "roster.backupVariables" -}}
- name: ROSTER_URL
  value: {{ include "roster.url" (dict "root" $ "part" "registry-server" "port" 8760) }}
{{ include "roster.secretVariable" (dict
  "name" "ROSTER_KEY" "secret" (include "roster.accessSecret" $) "key" "operator") }}
{{- end }}

{{- define "roster.backupMounts" -}}
- {name: tmp, mountPath: /tmp}
- {name: backups, mountPath: /backups}
{{- if include "roster.https" $ }}
{{ include "roster.httpsMounts" $ }}
{{- end }}
{{- end }}

{{- define "roster.backupVolumes" -}}
- {name: tmp, emptyDir: {}}
- name: backups
  persistentVolumeClaim:
    claimName: {{ include "roster.backupName" $ }}
{{- if include "roster.https" $ }}
{{ include "roster.httpsVolumes" (dict "root" $ "role" "caller") }}
{{- end }}
{{- end }}
