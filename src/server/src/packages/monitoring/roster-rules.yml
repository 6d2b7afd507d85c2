# Roster's alerts, for the jobs in prometheus.yml. Generated from the Helm chart.
groups:
- name: roster
  rules:
  - alert: RosterNoQuorum
    expr: (max(roster_discovery_connected{job=~"roster|roster-registry-server"}) == 0) or (max_over_time((max(roster_discovery_connected{job=~"roster|roster-registry-server"})
      == 0)[3m:15s]) and count_over_time((max(roster_discovery_connected{job=~"roster|roster-registry-server"})
      == 0)[10m:15s]) > 10)
    for: 30s
    labels:
      severity: critical
    annotations:
      summary: No replica of the registry has a connection to the ensemble.
      description: Lists are served from memory and get stale, no lock is granted, and leases end when their time
        is over.
  - alert: RosterMirrorStale
    expr: (max by (instance) (roster_discovery_snapshot_stale{job=~"roster|roster-registry-server"}) == 1) or (max_over_time((max
      by (instance) (roster_discovery_snapshot_stale{job=~"roster|roster-registry-server"}) == 1)[3m:15s]) and count_over_time((max
      by (instance) (roster_discovery_snapshot_stale{job=~"roster|roster-registry-server"}) == 1)[10m:15s]) > 10)
    for: 2m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.instance }} has not heard of the ensemble for two minutes.'
      description: What it answers is as old as its metric roster_discovery_snapshot_age_seconds says.
  - alert: RosterRegistryServerDown
    expr: ((count(up{job=~"roster|roster-registry-server"} == 1) or vector(0)) == 0) or (max_over_time((max(up{job=~"roster|roster-registry-server"})
      == 0)[3m:15s]) and count_over_time((max(up{job=~"roster|roster-registry-server"}) == 0)[10m:15s]) > 10)
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: No replica of registry-server answers.
      description: Applications with Roster's starter go on with what they know; everything else that calls it fails.
  - alert: RosterLockServiceDown
    expr: ((count(up{job=~"roster|roster-lock-service"} == 1) or vector(0)) == 0) or (max_over_time((max(up{job=~"roster|roster-lock-service"})
      == 0)[3m:15s]) and count_over_time((max(up{job=~"roster|roster-lock-service"}) == 0)[10m:15s]) > 10)
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: No replica of lock-service answers.
      description: Applications with Roster's starter go on with what they know; everything else that calls it fails.
  - alert: RosterErrors
    expr: sum by (job) (rate(http_server_requests_seconds_count{job=~"roster|roster-registry-server|roster-lock-service",
      status=~"5.."}[5m])) / sum by (job) (rate(http_server_requests_seconds_count{job=~"roster|roster-registry-server|roster-lock-service"}[5m]))
      > 0.05
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: More than one in twenty requests to {{ $labels.job }} fails.
      description: 503 is what is answered while there is no quorum; look for that first.
  - alert: RosterServiceDown
    expr: (max by (service) (roster_services_down{job=~"roster|roster-registry-server"}) > 0) or (max_over_time((max
      by (service) (roster_services_down{job=~"roster|roster-registry-server"}) > 0)[3m:15s]) and count_over_time((max
      by (service) (roster_services_down{job=~"roster|roster-registry-server"}) > 0)[10m:15s]) > 10)
    for: 2m
    labels:
      severity: critical
    annotations:
      summary: No instance of {{ $labels.service }} is up.
      description: The command roster status names the reason.
  - alert: RosterServiceDegraded
    expr: max_over_time((max by (service) (roster_services_degraded{job=~"roster|roster-registry-server"}) > 0)[3m:15s])
      and count_over_time((max by (service) (roster_services_degraded{job=~"roster|roster-registry-server"}) > 0
      or max by (service) (roster_services_down{job=~"roster|roster-registry-server"}) > 0)[20m:15s]) > 20 and count_over_time((max
      by (service) (roster_services_degraded{job=~"roster|roster-registry-server"}) > 0)[20m:15s]) > 8
    for: 0s
    labels:
      severity: warning
    annotations:
      summary: '{{ $value | humanizePercentage }} of the instances of {{ $labels.service }} are down or have died.'
      description: The command roster status names the count and the most common reason.
  - alert: RosterServiceFailing
    expr: (max by (service) (roster_calls_failing{job=~"roster|roster-registry-server"}) > 0) or (max_over_time((max
      by (service) (roster_calls_failing{job=~"roster|roster-registry-server"}) > 0)[3m:15s]) and count_over_time((max
      by (service) (roster_calls_failing{job=~"roster|roster-registry-server"}) > 0)[10m:15s]) > 10)
    for: 2m
    labels:
      severity: critical
    annotations:
      summary: Callers see about {{ $value | humanizePercentage }} of their requests to {{ $labels.service }} fail.
      description: The command roster status names the callers and the reason.
  - alert: RosterInstanceSick
    expr: (max by (service) (roster_calls_sick{job=~"roster|roster-registry-server"}) > 0) or (max_over_time((max
      by (service) (roster_calls_sick{job=~"roster|roster-registry-server"}) > 0)[3m:15s]) and count_over_time((max
      by (service) (roster_calls_sick{job=~"roster|roster-registry-server"}) > 0)[10m:15s]) > 10)
    for: 2m
    labels:
      severity: warning
    annotations:
      summary: Most callers have ejected an instance of {{ $labels.service }} that is UP.
      description: The command roster status names the instance, its callers and the reason.
  - alert: RosterLongWaits
    expr: (max(roster_locks_waiting_longest_seconds{job=~"roster|roster-lock-service"}) > 60 or histogram_quantile(0.95,
      sum by (le) (rate(roster_locks_wait_seconds_bucket{job=~"roster|roster-lock-service"}[10m]))) > 60) or (max_over_time((max(roster_locks_waiting_longest_seconds{job=~"roster|roster-lock-service"})
      > 60)[3m:15s]) and count_over_time((max(roster_locks_waiting_longest_seconds{job=~"roster|roster-lock-service"})
      > 60)[10m:15s]) > 10)
    for: 30s
    labels:
      severity: warning
    annotations:
      summary: Clients wait for a lock for more than a minute.
      description: Somebody holds a lock for long, or more ask for one than can have it.
  - alert: RosterDeadlock
    expr: (max(roster_locks_deadlocks{job=~"roster|roster-lock-service"}) > 0) or (max_over_time((max(roster_locks_deadlocks{job=~"roster|roster-lock-service"})
      > 0)[3m:15s]) and count_over_time((max(roster_locks_deadlocks{job=~"roster|roster-lock-service"}) > 0)[10m:15s])
      > 10)
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: Owners of locks wait for each other.
      description: They wait until a lease of one of them ends.
  - alert: RosterTaskFailed
    expr: (max by (application, task, id) (roster_tasks_failed{job=~"roster|roster-lock-service"}) > 0) or (max_over_time((max
      by (application, task, id) (roster_tasks_failed{job=~"roster|roster-lock-service"}) > 0)[3m:15s]) and count_over_time((max
      by (application, task, id) (roster_tasks_failed{job=~"roster|roster-lock-service"}) > 0)[10m:15s]) > 10)
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: A run of the task {{ $labels.task }} has failed or was lost, and no success has followed.
      description: The command roster tasks {{ $labels.id }} lists its runs, with their instances.
  - alert: RosterTaskMissed
    expr: (max by (application, task, id) (roster_tasks_missed{job=~"roster|roster-lock-service"}) > 0) or (max_over_time((max
      by (application, task, id) (roster_tasks_missed{job=~"roster|roster-lock-service"}) > 0)[3m:15s]) and count_over_time((max
      by (application, task, id) (roster_tasks_missed{job=~"roster|roster-lock-service"}) > 0)[10m:15s]) > 10)
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: 'The task {{ $labels.task }} is not getting done: it hangs, is skipped, or is not started.'
      description: The command roster status names the cause, and roster tasks {{ $labels.id }} lists its runs.
  - alert: RosterLeasesExpire
    expr: round(sum(increase(roster_locks_expiries_total{job=~"roster|roster-lock-service"}[15m]))) > 10
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: More than ten leases were not renewed within a quarter of an hour.
      description: Holders die, stall, or cannot reach the lock service.
  - alert: RosterLimitNear
    expr: (max by (job, limit, principal) (roster_limits_usage{job=~"roster|roster-registry-server|roster-lock-service"})
      >= 0.8) or (max_over_time((max by (job, limit, principal) (roster_limits_usage{job=~"roster|roster-registry-server|roster-lock-service"})
      >= 0.8)[3m:15s]) and count_over_time((max by (job, limit, principal) (roster_limits_usage{job=~"roster|roster-registry-server|roster-lock-service"})
      >= 0.8)[10m:15s]) > 10)
    for: 2m
    labels:
      severity: warning
    annotations:
      summary: '{{ with $labels.principal }}The principal {{ . }} uses {{ $value | humanizePercentage }} of its
        share of{{ else }}{{ $labels.job }} uses {{ $value | humanizePercentage }} of{{ end }} the limit {{ $labels.limit
        }}.'
      description: At the limit, Roster refuses further work. The command roster status has the numbers.
  - alert: RosterSessionsLost
    expr: round(sum(increase(roster_discovery_sessions_lost_total{job=~"roster|roster-registry-server"}[15m])))
      > 2
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: Sessions with the ensemble end without being closed.
      description: Pauses longer than a session, or a network that loses packets.
  - alert: RosterServiceOnReserve
    expr: (max by (service) (roster_reserve_used{job=~"roster|roster-registry-server"}) == 1 and min by (service)
      (min_over_time(roster_reserve_used{job=~"roster|roster-registry-server"}[1d])) == 0) or (max_over_time((max
      by (service) (roster_reserve_used{job=~"roster|roster-registry-server"}) == 1 and min by (service) (min_over_time(roster_reserve_used{job=~"roster|roster-registry-server"}[1d]))
      == 0)[3m:15s]) and count_over_time((max by (service) (roster_reserve_used{job=~"roster|roster-registry-server"})
      == 1 and min by (service) (min_over_time(roster_reserve_used{job=~"roster|roster-registry-server"}[1d])) ==
      0)[10m:15s]) > 10)
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.service }} lives on its reserve: no instance is up here.'
      description: Its requests go to another data centre.
  - alert: RosterConfigRefused
    expr: (max(roster_config_refused{job=~"roster|roster-registry-server"}) > 0) or (max_over_time((max(roster_config_refused{job=~"roster|roster-registry-server"})
      > 0)[3m:15s]) and count_over_time((max(roster_config_refused{job=~"roster|roster-registry-server"}) > 0)[20m:15s])
      > 20)
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: Instances refuse stored configuration values.
      description: They run with the last good values, but their next start may fail.
  - alert: RosterDataDiffers
    expr: max(roster_ensemble_diverged{job=~"roster|roster-registry-server"}) > 0
    for: 5m
    labels:
      severity: critical
    annotations:
      summary: The data of the ZooKeeper members differs.
      description: 'Restart no member yet: a damaged leader passes its data on.'
  - alert: RosterServerCertificateExpires
    expr: max(roster_certificates_expiring{job=~"roster|roster-registry-server"}) > 0
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: The certificate of a member, of a server or of its issuer expires soon, or has expired.
      description: The command roster status names the certificate and its date.
  - alert: RosterMemberDown
    expr: (count(up{job="roster"} == 1) or vector(0)) < count(up{job="roster"}) or count(max_over_time((max by (instance)
      (up{job="roster"}) == 0)[3m:15s]) and count_over_time((max by (instance) (up{job="roster"}) == 0)[20m:15s])
      > 20)
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: A member or an observer of the ensemble does not answer.
      description: The ensemble goes on while a majority of the members is there.
