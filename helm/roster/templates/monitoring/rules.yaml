{{- if .Values.monitoring.prometheusRule }}
{{- $select := printf "namespace=%q, app_kubernetes_io_instance=%q" .Release.Namespace .Release.Name }}
{{- $members := printf "%s, app_kubernetes_io_name=\"zookeeper\"" $select }}
{{- $servers := printf "%s, app_kubernetes_io_name=~\"zookeeper|observer\"" $select }}
{{- $registry := printf "%s, app_kubernetes_io_name=\"registry-server\"" $select }}
{{- $locks := printf "%s, app_kubernetes_io_name=\"lock-service\"" $select }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "roster.name" (dict "root" $ "part" "roster-alerts") }}
  labels: {{- include "roster.monitoringLabels" (dict "root" $ "part" "roster-alerts") | nindent 4 }}
spec:
  groups:
    - name: roster
      rules:
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterNoQuorum"
          "severity" "critical"
          "for" "30s"
          "window" 10
          "expr" (printf "max(roster_discovery_connected{%s}) == 0" $registry)
          "summary" "No replica of the registry has a connection to the ensemble."
          "description"
            "Lists are served from memory and get stale, no lock is granted, and leases end when their time is over.") }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterMirrorStale"
          "severity" "warning"
          "for" "2m"
          "window" 10
          "expr" (printf "max by (pod) (roster_discovery_snapshot_stale{%s}) == 1" $registry)
          "summary" "{{ $labels.pod }} has not heard of the ensemble for two minutes."
          "description" "What it answers is as old as its metric roster_discovery_snapshot_age_seconds says.") }}
        {{- /* Only failed scrapes count as a recurring fault: the series are also missing while Prometheus is down. */}}
        {{- range list "registry-server" "lock-service" }}
        {{- include "roster.alert" (dict
          "root" $
          "name" (printf "Roster%sDown" (. | replace "-" " " | title | nospace))
          "severity" "critical"
          "for" "1m"
          "window" 10
          "expr" (printf "(count(up{%s, app_kubernetes_io_name=%q} == 1) or vector(0)) == 0" $select .)
          "fault" (printf "max(up{%s, app_kubernetes_io_name=%q}) == 0" $select .)
          "summary" (printf "No replica of %s answers." .)
          "description"
            "Applications with Roster's starter go on with what they know; everything else that calls it fails.") }}
        {{- end }}
        {{- $allRequests := printf "http_server_requests_seconds_count{%s}" $select }}
        {{- $failedRequests := printf "http_server_requests_seconds_count{%s, status=~\"5..\"}" $select }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterErrors"
          "severity" "warning"
          "for" "5m"
          "expr" (cat
            (printf "sum by (app_kubernetes_io_name) (rate(%s[5m]))" $failedRequests)
            (printf "/ sum by (app_kubernetes_io_name) (rate(%s[5m])) > 0.05" $allRequests))
          "summary" "More than one in twenty requests to {{ $labels.app_kubernetes_io_name }} fails."
          "description" "503 is what is answered while there is no quorum; look for that first.") }}
        {{- $down := printf "max by (service, exported_service) (roster_services_down{%s}) > 0" $registry }}
        {{- $degraded := printf "max by (service, exported_service) (roster_services_degraded{%s}) > 0" $registry }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterServiceDown"
          "severity" "critical"
          "for" "2m"
          "window" 10
          "expr" $down
          "summary" "No instance of {{ or $labels.exported_service $labels.service }} is up."
          "description" "The command roster status names the reason.") }}
        {{- /* The two gauges take turns, so both count. A quarter of the window is the five minutes of waiting. */}}
        {{- $either := printf "%s or %s" $degraded $down }}
        {{- $impaired := include "roster.recurring" (dict "fault" $degraded "counted" $either "window" 20) }}
        {{- /* Two minutes must be of this gauge, because a service passes through it when it recovers from an outage. */}}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterServiceDegraded"
          "severity" "warning"
          "for" "0s"
          "expr" (printf "%s and count_over_time((%s)[20m:15s]) > 8" $impaired $degraded)
          "summary" (cat
            "{{ $value | humanizePercentage }} of the instances"
            "of {{ or $labels.exported_service $labels.service }} are down or have died.")
          "description" "The command roster status names the count and the most common reason.") }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterServiceFailing"
          "severity" "critical"
          "for" "2m"
          "window" 10
          "expr" (printf "max by (service, exported_service) (roster_calls_failing{%s}) > 0" $registry)
          "summary" (cat
            "Callers see about {{ $value | humanizePercentage }} of their requests"
            "to {{ or $labels.exported_service $labels.service }} fail.")
          "description" "The command roster status names the callers and the reason.") }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterInstanceSick"
          "severity" "warning"
          "for" "2m"
          "window" 10
          "expr" (printf "max by (service, exported_service) (roster_calls_sick{%s}) > 0" $registry)
          "summary"
            "Most callers have ejected an instance of {{ or $labels.exported_service $labels.service }} that is UP."
          "description" "The command roster status names the instance, its callers and the reason.") }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterLongWaits"
          "severity" "warning"
          "for" "30s"
          "window" 10
          "expr" (cat
            (printf "max(roster_locks_waiting_longest_seconds{%s}) > 60 or" $locks)
            (printf "histogram_quantile(0.95, sum by (le) (rate(roster_locks_wait_seconds_bucket{%s}[10m])))" $locks)
            "> 60")
          "fault" (printf "max(roster_locks_waiting_longest_seconds{%s}) > 60" $locks)
          "summary" "Clients wait for a lock for more than a minute."
          "description" "Somebody holds a lock for long, or more ask for one than can have it.") }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterDeadlock"
          "severity" "warning"
          "for" "1m"
          "window" 10
          "expr" (printf "max(roster_locks_deadlocks{%s}) > 0" $locks)
          "summary" "Owners of locks wait for each other."
          "description" "They wait until a lease of one of them ends.") }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterTaskFailed"
          "severity" "warning"
          "for" "1m"
          "window" 10
          "expr" (printf "max by (application, task, id) (roster_tasks_failed{%s}) > 0" $locks)
          "summary" "A run of the task {{ $labels.task }} has failed or was lost, and no success has followed."
          "description" "The command roster tasks {{ $labels.id }} lists its runs, with their instances.") }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterTaskMissed"
          "severity" "warning"
          "for" "1m"
          "window" 10
          "expr" (printf "max by (application, task, id) (roster_tasks_missed{%s}) > 0" $locks)
          "summary" "The task {{ $labels.task }} is not getting done: it hangs, is skipped, or is not started."
          "description" "The command roster status names the cause, and roster tasks {{ $labels.id }} lists its runs.") }}
        {{- /* increase() extrapolates. Without round(), exactly ten events would count as more than ten. */}}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterLeasesExpire"
          "severity" "warning"
          "for" "5m"
          "expr" (printf "round(sum(increase(roster_locks_expiries_total{%s}[15m]))) > 10" $locks)
          "summary" "More than ten leases were not renewed within a quarter of an hour."
          "description" "Holders die, stall, or cannot reach the lock service.") }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterLimitNear"
          "severity" "warning"
          "for" "2m"
          "window" 10
          "expr" (printf "max by (app_kubernetes_io_name, limit, principal) (roster_limits_usage{%s}) >= 0.8" $select)
          "summary" (cat
            "{{ with $labels.principal }}The principal {{ . }} uses {{ $value | humanizePercentage }} of its share"
            "of{{ else }}{{ $labels.app_kubernetes_io_name }} uses {{ $value | humanizePercentage }} of{{ end }}"
            "the limit {{ $labels.limit }}.")
          "description" "At the limit, Roster refuses further work. The command roster status has the numbers.") }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterSessionsLost"
          "severity" "warning"
          "for" "1m"
          "expr" (printf "round(sum(increase(roster_discovery_sessions_lost_total{%s}[15m]))) > 2" $registry)
          "summary" "Sessions with the ensemble end without being closed."
          "description" "Pauses longer than a session, or a network that loses packets.") }}
        {{- /* The second condition excludes a service that only runs elsewhere: its metric is never 0. */}}
        {{- /* A ServiceMonitor renames the label "service" to "exported_service". */}}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterServiceOnReserve"
          "severity" "warning"
          "for" "1m"
          "window" 10
          "expr" (cat
            (printf "max by (service, exported_service) (roster_reserve_used{%s}) == 1 and" $registry)
            (printf "min by (service, exported_service) (min_over_time(roster_reserve_used{%s}[1d])) == 0" $registry))
          "summary" "{{ or $labels.exported_service $labels.service }} lives on its reserve: no instance is up here."
          "description" "Its requests go to another data centre.") }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterConfigRefused"
          "severity" "warning"
          "for" "5m"
          "window" 20
          "expr" (printf "max(roster_config_refused{%s}) > 0" $registry)
          "summary" "Instances refuse stored configuration values."
          "description" "They run with the last good values, but their next start may fail.") }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterDataDiffers"
          "severity" "critical"
          "for" "5m"
          "expr" (printf "max(roster_ensemble_diverged{%s}) > 0" $registry)
          "summary" "The data of the ZooKeeper members differs."
          "description" "Restart no member yet: a damaged leader passes its data on.") }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterServerCertificateExpires"
          "severity" "warning"
          "for" "5m"
          "expr" (printf "max(roster_certificates_expiring{%s}) > 0" $registry)
          "summary" "The certificate of a member, of a server or of its issuer expires soon, or has expired."
          "description" "The command roster status names the certificate and its date.") }}
        {{- if include "roster.tls" (dict "root" $ "atLeast" "offered") }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterCertificateExpires"
          "severity" "warning"
          "for" "1h"
          "expr" (printf "min by (bundle) (ssl_chain_expiry_seconds{%s}) < 14 * 86400" $select)
          "summary" "A certificate of the SSL bundle {{ $labels.bundle }} expires within 14 days."
          "description" "After that, no new connection succeeds.") }}
        {{- end }}
        {{- if .Values.backup.schedule }}
        {{- $cronJob := printf "namespace=%q, cronjob=%q" .Release.Namespace (include "roster.backupName" $) }}
        {{- $hours := int .Values.backup.alertAfterHours }}
        {{- /* A CronJob that has never succeeded has no time of success, so its creation counts. */}}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterBackupsStopped"
          "severity" "warning"
          "for" "15m"
          "expr" (cat
            (printf "time() - (max(kube_cronjob_status_last_successful_time{%s})" $cronJob)
            (printf "or max(kube_cronjob_created{%s})) > %d * 3600" $cronJob $hours)
            (printf "or absent(kube_cronjob_created{%s})" $cronJob))
          "summary" (printf "No backup is known to have succeeded in the last %d hours." $hours)
          "description" "The CronJob fails, is suspended or is missing, or kube-state-metrics does not report it.") }}
        {{- end }}
        {{- if not .Values.externalEnsemble.connectString }}
        {{- $serverCount := add .Values.zookeeper.members (int .Values.zookeeper.observers) }}
        {{- /* Each pod counts on its own, so that the restarts of a rolling upgrade do not add up. */}}
        {{- $silent := printf "max by (pod) (up{%s}) == 0" $servers }}
        {{- $crashing := include "roster.recurring" (dict "fault" $silent "window" 20) }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterMemberDown"
          "severity" "warning"
          "for" "5m"
          "expr" (printf "(count(up{%s} == 1) or vector(0)) < %d or count(%s)" $servers $serverCount $crashing)
          "summary" "A member or an observer of the ensemble does not answer."
          "description" "The ensemble goes on while a majority of the members is there.") }}
        {{- /* ZooKeeper 3.10 adds _total to its counters, and moves the unit to the end of the JVM's metrics. */}}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterElections"
          "severity" "warning"
          "for" "1m"
          "expr" (cat
            (printf "round(max(increase(looking_count{%s}[30m])" $members)
            (printf "or increase(looking_count_total{%s}[30m]))) > 3" $members))
          "summary" "The ensemble elects again and again."
          "description" "Each time nothing is written for a moment.") }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterSlowDisk"
          "severity" "warning"
          "for" "10m"
          "window" 40
          "expr" (printf "max by (pod) (fsynctime{%s, quantile=\"0.5\"}) > 100" $members)
          "summary" "Half of the writes of {{ $labels.pod }} wait for its disk for more than 100 ms."
          "description" "Every write waits for the transaction logs of a majority.") }}
        {{- $heap := printf "%s, area=\"heap\"" $servers }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterMemberHeap"
          "severity" "warning"
          "for" "15m"
          "expr" (cat
            (printf "max by (pod) (jvm_memory_bytes_used{%s} / jvm_memory_bytes_max{%s}" $heap $heap)
            (printf "or jvm_memory_used_bytes{%s} / jvm_memory_max_bytes{%s}) > 0.9" $heap $heap))
          "summary" "The heap of {{ $labels.pod }} is nearly full."
          "description" "All znodes are in it.") }}
        {{- $claimNames := printf "data(log)?-%s-[0-9]+" (include "roster.name" (dict "root" $ "part" "zookeeper")) }}
        {{- $claims := printf "namespace=%q, persistentvolumeclaim=~%q" .Release.Namespace $claimNames }}
        {{- include "roster.alert" (dict
          "root" $
          "name" "RosterVolumeFull"
          "severity" "critical"
          "for" "5m"
          "expr" (cat
            "min by (persistentvolumeclaim)"
            (printf "(kubelet_volume_stats_available_bytes{%s} / kubelet_volume_stats_capacity_bytes) < 0.15" $claims))
          "summary" "{{ $labels.persistentvolumeclaim }} is nearly full."
          "description" "A member that cannot write stops.") }}
        {{- end }}
{{- end }}
{{- /*
Renders an expression that also holds in the pauses of a fault: the fault was seen in the last three minutes, and for
more than a quarter of the window. The three minutes let RosterServiceDegraded last until RosterServiceDown fires.
Arguments: fault, window (in minutes, of four steps each), and optionally counted (what fills the window).
*/}}
{{- define "roster.recurring" -}}
max_over_time(({{ .fault }})[3m:15s]) and count_over_time(({{ .counted | default .fault }})[{{ .window }}m:15s]) > {{ .window }}
{{- end }}
{{- /*
Renders an alerting rule. Arguments: root, name, severity, for, expr, summary, description.
With the argument window, the pauses of a recurring fault do not reset "for". The fault is expr, or the argument fault.
The window must be at least four times "for", or a single fault that is shorter than "for" raises the alert.
*/}}
{{- define "roster.alert" }}
        {{- $expr := .expr }}
        {{- if .window }}
        {{- $recurring := include "roster.recurring" (dict "fault" (.fault | default .expr) "window" .window) }}
        {{- $expr = printf "(%s) or (%s)" .expr $recurring }}
        {{- end }}
        - alert: {{ .name }}
          expr: {{ $expr | quote }}
          for: {{ .for }}
          labels:
            severity: {{ .severity }}
            {{- /* The expressions aggregate these labels away, but routes and silences need them. */}}
            namespace: {{ .root.Release.Namespace | quote }}
            release: {{ .root.Release.Name | quote }}
          annotations:
            summary: {{ .summary | quote }}
            description: {{ .description | quote }}
            {{- with .root.Values.monitoring.runbook }}
            runbook_url: {{ printf "%s#%s" . ($.name | lower) | quote }}
            {{- end }}
{{- end }}
