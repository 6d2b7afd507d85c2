{{/*
Returns the stage of the servers' login to each other, or nothing if they have no login. By default, the login is
required. If TLS authenticates the servers, the installed stage stays, because a change would need further upgrades.
*/}}
{{- define "roster.loginStage" -}}
{{- if and (not .Values.externalEnsemble.connectString) (gt (int .Values.zookeeper.members) 1) -}}
{{- if .Values.zookeeper.login.stage -}}
{{ .Values.zookeeper.login.stage }}
{{- else if include "roster.tls" (dict "root" . "atLeast" "required") -}}
{{ include "roster.installedLoginStage" . | trimPrefix "none" }}
{{- else -}}
required
{{- end -}}
{{- end -}}
{{- end }}

{{/* Returns the installed stage, "none" for servers without a login, or nothing if no installation is known. */}}
{{- define "roster.installedLoginStage" -}}
{{- $name := include "roster.name" (dict "root" . "part" "zookeeper") -}}
{{- with (lookup "v1" "ConfigMap" .Release.Namespace $name).data -}}
{{ get . "login" | default "none" }}
{{- end -}}
{{- end }}

{{- define "roster.loginSecret" -}}
{{ .Values.zookeeper.login.existingSecret | default (include "roster.secretName" (dict "root" . "suffix" "members")) }}
{{- end }}

{{/*
Fails if an upgrade skips a stage, because a restarted server could not join the others. Also fails if the installed
stage is unknown and no value names the stage. A rendering without a cluster can be applied a second time only with
the user's own Secrets, so only such a rendering can be an upgrade.
*/}}
{{- define "roster.checkLoginStage" -}}
{{- $stage := include "roster.loginStage" . -}}
{{- $installed := include "roster.installedLoginStage" . -}}
{{- $guide := "See \"Turn on the members' login\" in src/docs/how-to/kubernetes-upgrade.md." -}}
{{- if and $stage $installed -}}
{{- $stages := list "none" "offered" "preferred" "required" -}}
{{- $positions := dict "none" 0 "offered" 1 "preferred" 2 "required" 3 -}}
{{- $from := get $positions $installed -}}
{{- $to := get $positions $stage -}}
{{- $steps := list -}}
{{- range splitList " " (seq $from $to) | rest -}}
{{- $steps = append $steps (printf "--set zookeeper.login.stage=%s" (index $stages (atoi .))) -}}
{{- end -}}
{{- if gt (len $steps) 1 -}}
{{- fail (cat
  (printf "The members' login cannot change from %q to %q at once:" $installed $stage)
  "a restarted member could not join the others."
  (printf "Upgrade with %s." (join ", then with " $steps))
  "Wait for the end of each upgrade."
  $guide) -}}
{{- end -}}
{{- else if and $stage (not .Values.zookeeper.login.stage) -}}
{{- $hasOwnSecrets := or
  .Values.access.existingSecret .Values.ensembleAccess.existingSecret .Values.zookeeper.login.existingSecret -}}
{{- if $hasOwnSecrets -}}
{{- if not (include "roster.readsCluster" .) -}}
{{- fail (cat
  "zookeeper.login.stage must be set: without a cluster, the chart cannot see whether the members log in to each other."
  "For a new installation, and for members that already require the login, set it to \"required\"."
  "Otherwise apply \"offered\", then \"preferred\", then \"required\", and wait for the end of each rollout."
  "Also name a Secret with the key \"password\" in zookeeper.login.existingSecret."
  $guide) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}
