{{- if .Values.monitoring.prometheusRule }}
{{- $select := printf "namespace=%q, app_kubernetes_io_instance=%q" .Release.Namespace .Release.Name }}
{{- $members := printf "%s, app_kubernetes_io_name=\"zookeeper\"" $select }}
{{- $servers := printf "%s, app_kubernetes_io_name=~\"zookeeper|observer\"" $select }}
{{- $registry := printf "%s, app_kubernetes_io_name=\"registry-server\"" $select }}
{{- $locks := printf "%s, app_kubernetes_io_name=\"lock-service\"" $select }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "roster.name" (list $ "roster-alerts") }}
  labels: {{- include "roster.monitoringLabels" (list $ "roster-alerts") | nindent 4 }}
spec:
  groups:
    - name: roster
      rules:
        {{- include "roster.alert" (list $ "RosterNoQuorum" "critical" "30s"
          (printf "max(roster_discovery_connected{%s}) == 0" $registry)
          "No replica of the registry has a connection to the ensemble."
          "Lists are served from memory and get stale, no lock is granted, and leases end when their time is over.") }}
        {{- include "roster.alert" (list $ "RosterMirrorStale" "warning" "2m"
          (printf "max by (pod) (roster_discovery_snapshot_stale{%s}) == 1" $registry)
          "{{ $labels.pod }} has not heard of the ensemble for two minutes."
          "What it answers is as old as its metric roster_discovery_snapshot_age_seconds says.") }}
        {{- range list "registry-server" "lock-service" }}
        {{- include "roster.alert" (list $ (printf "Roster%sDown" (. | replace "-" " " | title | nospace)) "critical" "1m"
          (printf "(count(up{%s, app_kubernetes_io_name=%q} == 1) or vector(0)) == 0" $select .)
          (printf "No replica of %s answers." .)
          "Applications with Roster's starter go on with what they know; everything else that calls it fails.") }}
        {{- end }}
        {{- include "roster.alert" (list $ "RosterErrors" "warning" "5m"
          (printf "sum by (app_kubernetes_io_name) (rate(http_server_requests_seconds_count{%s, status=~\"5..\"}[5m])) / sum by (app_kubernetes_io_name) (rate(http_server_requests_seconds_count{%s}[5m])) > 0.05" $select $select)
          "More than one in twenty requests to {{ $labels.app_kubernetes_io_name }} fails."
          "503 is what is answered while there is no quorum; look for that first.") }}
        {{- include "roster.alert" (list $ "RosterServiceFailing" "critical" "2m"
          (printf "max by (service, exported_service) (roster_calls_failing{%s}) > 0" $registry)
          "Callers see about {{ $value | humanizePercentage }} of their requests to {{ or $labels.exported_service $labels.service }} fail."
          "The command roster status names the callers and the reason.") }}
        {{- include "roster.alert" (list $ "RosterInstanceSick" "warning" "2m"
          (printf "max by (service, exported_service) (roster_calls_sick{%s}) > 0" $registry)
          "Most callers have ejected an instance of {{ or $labels.exported_service $labels.service }} that is UP."
          "The command roster status names the instance, its callers and the reason.") }}
        {{- include "roster.alert" (list $ "RosterLongWaits" "warning" "30s"
          (printf "max(roster_locks_waiting_longest_seconds{%s}) > 60 or histogram_quantile(0.95, sum by (le) (rate(roster_locks_wait_seconds_bucket{%s}[10m]))) > 60" $locks $locks)
          "Clients wait for a lock for more than a minute."
          "Somebody holds a lock for long, or more ask for one than can have it.") }}
        {{- include "roster.alert" (list $ "RosterDeadlock" "warning" "1m"
          (printf "max(roster_locks_deadlocks{%s}) > 0" $locks)
          "Owners of locks wait for each other."
          "They wait until a lease of one of them ends.") }}
        {{- /* increase() extrapolates: without round(), exactly ten events would be more than ten. */}}
        {{- include "roster.alert" (list $ "RosterLeasesExpire" "warning" "5m"
          (printf "round(sum(increase(roster_locks_expiries_total{%s}[15m]))) > 10" $locks)
          "More than ten leases were not renewed within a quarter of an hour."
          "Holders die, stall, or cannot reach the lock service.") }}
        {{- include "roster.alert" (list $ "RosterSessionsLost" "warning" "1m"
          (printf "round(sum(increase(roster_discovery_sessions_lost_total{%s}[15m]))) > 2" $registry)
          "Sessions with the ensemble end without being closed."
          "Pauses longer than a session, or a network that loses packets.") }}
        {{- /* A service that only runs elsewhere is never 0. A ServiceMonitor renames the tag service to exported_service. */}}
        {{- include "roster.alert" (list $ "RosterServiceOnReserve" "warning" "1m"
          (printf "max by (service, exported_service) (roster_reserve_used{%s}) == 1 and min by (service, exported_service) (min_over_time(roster_reserve_used{%s}[1d])) == 0" $registry $registry)
          "{{ or $labels.exported_service $labels.service }} lives on its reserve: no instance is up here."
          "Its requests go to another data centre.") }}
        {{- if include "roster.tls" (list $ "offered") }}
        {{- include "roster.alert" (list $ "RosterCertificateExpires" "warning" "1h"
          (printf "min by (bundle) (ssl_chain_expiry_seconds{%s}) < 14 * 86400" $select)
          "A certificate of the SSL bundle {{ $labels.bundle }} expires within 14 days."
          "After that, no new connection succeeds.") }}
        {{- end }}
        {{- if not .Values.externalEnsemble.connectString }}
        {{- include "roster.alert" (list $ "RosterMemberDown" "warning" "5m"
          (printf "(count(up{%s} == 1) or vector(0)) < %d" $servers (add .Values.zookeeper.members (int .Values.zookeeper.observers)))
          "A member or an observer of the ensemble does not answer."
          "The ensemble goes on while a majority of the members is there.") }}
        {{- include "roster.alert" (list $ "RosterElections" "warning" "1m"
          (printf "round(max(increase(looking_count{%s}[30m]))) > 3" $members)
          "The ensemble elects again and again."
          "Each time nothing is written for a moment.") }}
        {{- include "roster.alert" (list $ "RosterSlowDisk" "warning" "10m"
          (printf "max by (pod) (fsynctime{%s, quantile=\"0.5\"}) > 100" $members)
          "Half of the writes of {{ $labels.pod }} wait for its disk for more than 100 ms."
          "Every write waits for the transaction logs of a majority.") }}
        {{- include "roster.alert" (list $ "RosterMemberHeap" "warning" "15m"
          (printf "max by (pod) (jvm_memory_bytes_used{%s, area=\"heap\"} / jvm_memory_bytes_max{%s, area=\"heap\"}) > 0.9" $servers $servers)
          "The heap of {{ $labels.pod }} is nearly full."
          "All znodes are in it.") }}
        {{- include "roster.alert" (list $ "RosterVolumeFull" "critical" "5m"
          (printf "min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{namespace=%q, persistentvolumeclaim=~\"data(log)?-%s-[0-9]+\"} / kubelet_volume_stats_capacity_bytes) < 0.15" .Release.Namespace (include "roster.name" (list $ "zookeeper")))
          "{{ $labels.persistentvolumeclaim }} is nearly full."
          "A member that cannot write stops.") }}
        {{- end }}
{{- end }}
{{- define "roster.alert" }}
        - alert: {{ index . 1 }}
          expr: {{ index . 4 | quote }}
          for: {{ index . 3 }}
          labels:
            severity: {{ index . 2 }}
          annotations:
            summary: {{ index . 5 | quote }}
            description: {{ index . 6 | quote }}
            {{- /* An upgrade with --reuse-values brings the page of the first charts, which has moved. */}}
            {{- $runbook := regexReplaceAll "^(https://github.com/example/roster/blob/main/)?helm/OPERATIONS\\.md$" (index . 0).Values.monitoring.runbook "https://github.com/example/roster/blob/main/src/docs/how-to/operate.md" }}
            runbook_url: {{ printf "%s#%s" $runbook (index . 1 | lower) | quote }}
{{- end }}
