# Prometheus rules. Outside Kubernetes, name your scrape job "highwater"; the chart replaces that
# selector with its own labels. Runbooks are in docs/alerts.md.
groups:
  - name: highwater
    rules:
      - alert: HighwaterFenced
        expr: highwater_queue_fenced{job="highwater"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} is rejecting hooks: a disk write failed'
          runbook: docs/alerts.md#highwaterfenced
      - alert: HighwaterDiskStalled
        expr: highwater_queue_stalled{job="highwater"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} is rejecting hooks: its disk is stalled'
          runbook: docs/alerts.md#highwaterdiskstalled
      - alert: HighwaterWritesFail
        expr: increase(highwater_store_write_failures_total{job="highwater"}[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: 'Disk writes failed on {{ $labels.instance }} ({{ $labels.kind }})'
          runbook: docs/alerts.md#highwaterwritesfail
      - alert: HighwaterDiskFull
        # Three times min-free, or 1.5 GB where that is 0 or not reported.
        expr: |-
          highwater_store_free_bytes{job="highwater"} < 3 * highwater_store_min_free_bytes{job="highwater"}
            or (highwater_store_free_bytes{job="highwater"} < 1.5 * 1024 * 1024 * 1024 unless highwater_store_min_free_bytes{job="highwater"} > 0)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} has {{ $value | humanize1024 }}B of free disk space and will soon reject hooks'
          runbook: docs/alerts.md#highwaterdiskfull
      - alert: HighwaterRefusesHooks
        # Every outcome that is a 503.
        expr: |-
          sum by (instance, outcome) (rate(highwater_intake_requests_total{job="highwater",outcome=~"internal_error|source_unusable|overload|store_unavailable|backlog_full|quarantine_full|dead_letters_full|provider_unavailable|claim_unavailable|database_unavailable|draining"}[5m]))
            > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} is rejecting hooks with 503 {{ $labels.outcome }}'
          runbook: docs/alerts.md#highwaterrefuseshooks
      - alert: HighwaterDrained
        expr: highwater_queue_draining{job="highwater"} == 1
        for: 6h
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has been draining for six hours and accepts no hooks'
          runbook: docs/alerts.md#highwaterdrained
      - alert: HighwaterSlowAnswers
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(highwater_intake_ack_seconds_bucket{job="highwater"}[5m]))) > 2
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The p99 response time of {{ $labels.instance }} is {{ $value | humanizeDuration }}'
          runbook: docs/alerts.md#highwaterslowanswers
      - alert: HighwaterSinkBehind
        # Here and below, the sinks of a destination make one alert.
        expr: |-
          (
            highwater_dispatch_oldest_due_seconds{job="highwater"} > 900
          ) unless on (tenant, source, sink) highwater_dispatch_destination{job="highwater"}
          or group by (destination) (highwater_dispatch_destination{job="highwater"} and on (tenant, source, sink) (
            highwater_dispatch_oldest_due_seconds{job="highwater"} > 900
          ))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.destination }}Sinks of destination {{ . }} are behind{{ else }}Sink {{ $labels.sink }} of {{ $labels.source }} is {{ $value | humanizeDuration }} behind{{ end }}'
          runbook: docs/alerts.md#highwatersinkbehind
      - alert: HighwaterSinkStalled
        expr: highwater_problems{job="highwater",problem="stalled"} > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'Sinks stalled at {{ $labels.instance }}: {{ $value }}'
          runbook: docs/alerts.md#highwatersinkstalled
      - alert: HighwaterSinkFails
        expr: |-
          (
            sum by (tenant, source, sink) (rate(highwater_dispatch_attempts_seconds_count{job="highwater",result=~"transient|permanent"}[10m]))
              > 0.5 * sum by (tenant, source, sink) (rate(highwater_dispatch_attempts_seconds_count{job="highwater",result!="skipped"}[10m]))
          ) unless on (tenant, source, sink) highwater_dispatch_destination{job="highwater"}
          or group by (destination) (highwater_dispatch_destination{job="highwater"} and on (tenant, source, sink) (
            sum by (tenant, source, sink) (rate(highwater_dispatch_attempts_seconds_count{job="highwater",result=~"transient|permanent"}[10m]))
              > 0.5 * sum by (tenant, source, sink) (rate(highwater_dispatch_attempts_seconds_count{job="highwater",result!="skipped"}[10m]))
          ))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.destination }}Sinks of destination {{ . }} are failing{{ else }}Most delivery attempts to sink {{ $labels.sink }} of {{ $labels.source }} are failing{{ end }}'
          runbook: docs/alerts.md#highwatersinkfails
      - alert: HighwaterDeadLetters
        # increase() misses what a new process counted before its first scrape.
        expr: |-
          (
            increase(highwater_dispatch_dead_total{job="highwater"}[15m]) > 0
              or (highwater_dispatch_dead_total{job="highwater"} > 0
                and on (instance) process_uptime_seconds{job="highwater"} < 900)
          ) unless on (tenant, source, sink) highwater_dispatch_destination{job="highwater"}
          or group by (destination) (highwater_dispatch_destination{job="highwater"} and on (tenant, source, sink) (
            increase(highwater_dispatch_dead_total{job="highwater"}[15m]) > 0
              or (highwater_dispatch_dead_total{job="highwater"} > 0
                and on (instance) process_uptime_seconds{job="highwater"} < 900)
          ))
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.destination }}Sinks of destination {{ . }} have new dead letters{{ else }}Sink {{ $labels.sink }} of {{ $labels.source }} has new dead letters{{ end }}'
          runbook: docs/alerts.md#highwaterdeadletters
      - alert: HighwaterUndeliveredRemoved
        expr: |-
          increase(highwater_undelivered_removed_total{job="highwater",reason=~"expired|missing"}[15m]) > 0
            or (highwater_undelivered_removed_total{job="highwater",reason=~"expired|missing"} > 0
              and on (instance) process_uptime_seconds{job="highwater"} < 900)
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} removed undelivered hooks that nobody asked it to ({{ $labels.reason }})'
          runbook: docs/alerts.md#highwaterundeliveredremoved
      - alert: HighwaterNotVerified
        expr: |-
          sum by (tenant, source) (rate(highwater_intake_verification_failures_total{job="highwater"}[15m]))
            > 0.5 * sum by (tenant, source) (rate(highwater_intake_requests_total{job="highwater"}[15m]))
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'Most requests to source {{ $labels.source }} fail verification'
          runbook: docs/alerts.md#highwaternotverified
      - alert: HighwaterPenFull
        expr: |-
          sum by (instance) (highwater_pen_size_bytes{job="highwater"})
            > 0.8 * max by (instance) (highwater_pen_max_bytes{job="highwater"})
            or max by (instance) (highwater_pen_fill_ratio{job="highwater"}) > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The quarantine of {{ $labels.instance }} is nearly full'
          runbook: docs/alerts.md#highwaterpenfull
      - alert: HighwaterNotArchived
        expr: min_over_time(highwater_archive_trouble{job="highwater"}[30m]) == 1 or increase(highwater_archive_missed_total{job="highwater"}[30m]) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} is failing to archive hooks'
          runbook: docs/alerts.md#highwaternotarchived
      - alert: HighwaterNotBackedUp
        expr: highwater_backup_trouble{job="highwater"} == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} is failing to back up'
          runbook: docs/alerts.md#highwaternotbackedup
      - alert: HighwaterRecoveryFails
        expr: min_over_time(highwater_recovery_failing{job="highwater"}[15m]) == 1 or increase(highwater_recovery_abandoned_total{job="highwater"}[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: 'Missed hooks of source {{ $labels.source }} are not being recovered'
          runbook: docs/alerts.md#highwaterrecoveryfails
      - alert: HighwaterSourceSilent
        expr: max by (tenant, source) (highwater_intake_silent{job="highwater"}) == 1
        labels:
          severity: warning
        annotations:
          summary: 'Source {{ $labels.source }} has had no verified hook for longer than expected'
          runbook: docs/alerts.md#highwatersourcesilent
      - alert: HighwaterErasureOverdue
        expr: highwater_erasure_cleanup_state{job="highwater"} == 2
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Erased bodies may still be on the disk of {{ $labels.instance }}'
          runbook: docs/alerts.md#highwatererasureoverdue
      - alert: HighwaterMaintenanceFails
        expr: highwater_maintenance_failing{job="highwater"} > 0 unless highwater_cluster_connected{job="highwater"} == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'Background tasks keep failing on {{ $labels.instance }}'
          runbook: docs/alerts.md#highwatermaintenancefails
      - alert: HighwaterProblemPersists
        # The problems that no other rule sees. One burst of rejections is listed for 15 minutes.
        expr: highwater_problems{job="highwater",problem=~"rejections|flagged|source_removed|source_unusable|sink_unusable|sink_removed|destination_missing|jwks|replay_paused|certificate_.*|open_files|claim_gone|reload|reload_held|notification_target|traces|backup_cleanup|restored|two_primaries|key_rotation"} > 0
        for: 20m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has had the problem {{ $labels.problem }} for 20 minutes'
          runbook: docs/alerts.md#highwaterproblempersists
      - alert: HighwaterDown
        expr: up{job="highwater"} == 0 or absent(up{job="highwater"})
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: 'Prometheus cannot scrape {{ with $labels.instance }}{{ . }}{{ else }}Highwater{{ end }}'
          runbook: docs/alerts.md#highwaterdown
      - alert: HighwaterDatabaseUnreachable
        expr: highwater_cluster_connected{job="highwater"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} is not connected to the cluster database'
          runbook: docs/alerts.md#highwaterdatabaseunreachable
      - alert: HighwaterMembersMissing
        expr: highwater_cluster_missing_members{job="highwater"} > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'Former members have not joined the database of {{ $labels.instance }}; the cluster may be split'
          runbook: docs/alerts.md#highwatermembersmissing
      - alert: HighwaterSingleCopyHooks
        expr: max(highwater_cluster_single_copy_hooks{job="highwater"}) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ $value }} hooks have only one copy'
          runbook: docs/alerts.md#highwatersinglecopyhooks
      - alert: HighwaterMemberTakenOver
        expr: |-
          sum(increase(highwater_cluster_takeovers_total{job="highwater"}[15m])) > 0
            or sum(highwater_cluster_takeovers_total{job="highwater"} > 0
              and on (instance) process_uptime_seconds{job="highwater"} < 900)
        labels:
          severity: warning
        annotations:
          summary: 'A cluster member went silent and was taken over'
          runbook: docs/alerts.md#highwatermembertakenover
      - alert: HighwaterReplicationLag
        expr: highwater_cluster_outbox_batches{job="highwater"} > 1000
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} is behind with uploading delivery outcomes'
          runbook: docs/alerts.md#highwaterreplicationlag
      - alert: HighwaterNoSynchronousStandby
        expr: max(highwater_cluster_synchronous_standby{job="highwater"}) == 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: 'The cluster database has no synchronous standby'
          runbook: docs/alerts.md#highwaternosynchronousstandby
      - alert: HighwaterClockSkew
        expr: abs(highwater_cluster_clock_skew_seconds{job="highwater"}) >= 5
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'The clock of a cluster member differs from that of the database'
          runbook: docs/alerts.md#highwaterclockskew
      - alert: HighwaterSinksMissing
        expr: max(highwater_cluster_missing_sinks{job="highwater"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'A cluster member lacks sinks and cannot take over their deliveries'
          runbook: docs/alerts.md#highwatersinksmissing
