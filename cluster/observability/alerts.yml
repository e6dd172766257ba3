# What to do for each alert: Sources/Documentation/Operations/Observability.md, under its name.
groups:
  - name: bandera
    rules:
      - alert: BanderaNodeDown
        expr: up{job=~"bandera.*"} == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}."

      - alert: BanderaNoLeader
        expr: count by (job) (up{job=~"bandera.*"}) unless max by (job) (bandera_raft_has_leader) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "No node of {{ $labels.job }} reports a leader."

      - alert: BanderaVoterUnreachable
        expr: bandera_raft_reachable_voters < bandera_raft_voters and bandera_raft_is_leader == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The leader {{ $labels.instance }} cannot reach every voter."

      - alert: BanderaNodeNotReady
        expr: bandera_ready == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is not ready."

      - alert: BanderaFrequentLeaderChanges
        expr: max by (job) (increase(bandera_raft_leader_changes_total[15m])) >= 4
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The leader of {{ $labels.job }} changes frequently."

      - alert: BanderaWritesFailing
        expr: >-
          sum by (job) (rate(bandera_writes_total{result="failed"}[5m]))
          / sum by (job) (rate(bandera_writes_total[5m])) > 0.05
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "More than 5% of the writes to {{ $labels.job }} fail."

      - alert: BanderaDiskFull
        expr: bandera_disk_full == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The disk of {{ $labels.instance }} is full."

      - alert: BanderaDiskSpaceLow
        expr: bandera_disk_available_bytes / bandera_disk_size_bytes < 0.15
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Less than 15% of the disk of {{ $labels.instance }} is free."

      - alert: BanderaSlowFsync
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, le) (rate(bandera_log_fsync_duration_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.instance }} is slow."

      - alert: BanderaSlowPush
        expr: histogram_quantile(0.99, sum by (job, region, le) (rate(bandera_push_duration_seconds_bucket[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Changes reach clients slowly in {{ $labels.region }}."

      - alert: BanderaCertificateExpiresSoon
        expr: bandera_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The {{ $labels.certificate }} certificate of {{ $labels.instance }} expires within 30 days."

      - alert: BanderaCertificateExpiryImminent
        expr: bandera_certificate_expiry_timestamp_seconds - time() < 3 * 86400
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "The {{ $labels.certificate }} certificate of {{ $labels.instance }} expires within 3 days."

      - alert: BanderaNotificationsFailing
        expr: >-
          max by (job, channel) (
            bandera_notification_delay_seconds > 600
            or increase(bandera_notifications_total{result="dropped"}[1h]) > 0
          )
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The channel {{ $labels.channel }} delays or drops notifications."

      - alert: BanderaBackupOverdue
        expr: >-
          time() - max by (job) (bandera_backup_last_success_timestamp_seconds)
          > 2 * max by (job) (bandera_backup_interval_seconds)
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: "The newest backup of {{ $labels.job }} is older than two intervals."

      - alert: BanderaBackupFailing
        expr: increase(bandera_backup_failures_total[3h]) >= 2
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Scheduled backups fail repeatedly on {{ $labels.instance }}."

      - alert: BanderaClockOffset
        expr: abs(bandera_clock_offset_seconds) >= 3
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the cluster time."

      - alert: BanderaFileDescriptorsLow
        expr: process_open_fds{job=~"bandera.*"} / process_max_fds > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} uses more than 80% of its file descriptors."
