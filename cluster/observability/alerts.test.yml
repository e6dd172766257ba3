# Run with: promtool test rules alerts.test.yml
# The job "bandera" has the problem. The job "bandera-ok" must raise no alert.
rule_files:
  - alerts.yml

tests:
  - name: BanderaNodeDown
    interval: 1m
    input_series:
      - series: up{job="bandera", instance="a"}
        values: "0x40"
      - series: up{job="bandera-ok", instance="a"}
        values: "1x40"
    alert_rule_test:
      - {alertname: BanderaNodeDown, eval_time: 1m, exp_alerts: []}
      - alertname: BanderaNodeDown
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a}
            exp_annotations: {summary: "Prometheus cannot scrape a."}

  - name: BanderaNoLeader
    interval: 1m
    input_series:
      - series: up{job="bandera", instance="a"}
        values: "1x40"
      - series: bandera_raft_has_leader{job="bandera", instance="a"}
        values: "0x40"
      - series: up{job="bandera-ok", instance="a"}
        values: "1x40"
      - series: bandera_raft_has_leader{job="bandera-ok", instance="a"}
        values: "1x40"
    alert_rule_test:
      - {alertname: BanderaNoLeader, eval_time: 0m, exp_alerts: []}
      - alertname: BanderaNoLeader
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical, job: bandera}
            exp_annotations: {summary: "No node of bandera reports a leader."}

  - name: BanderaVoterUnreachable
    interval: 1m
    input_series:
      - series: bandera_raft_reachable_voters{job="bandera", instance="a"}
        values: "2x40"
      - series: bandera_raft_voters{job="bandera", instance="a"}
        values: "3x40"
      - series: bandera_raft_is_leader{job="bandera", instance="a"}
        values: "1x40"
      - series: bandera_raft_reachable_voters{job="bandera-ok", instance="a"}
        values: "3x40"
      - series: bandera_raft_voters{job="bandera-ok", instance="a"}
        values: "3x40"
      - series: bandera_raft_is_leader{job="bandera-ok", instance="a"}
        values: "1x40"
    alert_rule_test:
      - {alertname: BanderaVoterUnreachable, eval_time: 4m, exp_alerts: []}
      - alertname: BanderaVoterUnreachable
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a}
            exp_annotations: {summary: "The leader a cannot reach every voter."}

  - name: BanderaNodeNotReady
    interval: 1m
    input_series:
      - series: bandera_ready{job="bandera", instance="a"}
        values: "0x40"
      - series: bandera_ready{job="bandera-ok", instance="a"}
        values: "1x40"
    alert_rule_test:
      - {alertname: BanderaNodeNotReady, eval_time: 4m, exp_alerts: []}
      - alertname: BanderaNodeNotReady
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a}
            exp_annotations: {summary: "a is not ready."}

  - name: BanderaFrequentLeaderChanges
    interval: 1m
    input_series:
      - series: bandera_raft_leader_changes_total{job="bandera", instance="a"}
        values: "0+1x40"
      - series: bandera_raft_leader_changes_total{job="bandera-ok", instance="a"}
        values: "0x20 1x20"
    alert_rule_test:
      - {alertname: BanderaFrequentLeaderChanges, eval_time: 4m, exp_alerts: []}
      - alertname: BanderaFrequentLeaderChanges
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera}
            exp_annotations: {summary: "The leader of bandera changes frequently."}

  - name: BanderaWritesFailing
    interval: 1m
    input_series:
      - series: bandera_writes_total{job="bandera", instance="a", result="failed"}
        values: "0+6x40"
      - series: bandera_writes_total{job="bandera", instance="a", result="applied"}
        values: "0+94x40"
      - series: bandera_writes_total{job="bandera-ok", instance="a", result="failed"}
        values: "0+4x40"
      - series: bandera_writes_total{job="bandera-ok", instance="a", result="applied"}
        values: "0+96x40"
    alert_rule_test:
      - {alertname: BanderaWritesFailing, eval_time: 4m, exp_alerts: []}
      - alertname: BanderaWritesFailing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical, job: bandera}
            exp_annotations: {summary: "More than 5% of the writes to bandera fail."}

  - name: BanderaDiskFull
    interval: 1m
    input_series:
      - series: bandera_disk_full{job="bandera", instance="a"}
        values: "1x40"
      - series: bandera_disk_full{job="bandera-ok", instance="a"}
        values: "0x40"
    alert_rule_test:
      - {alertname: BanderaDiskFull, eval_time: 0m, exp_alerts: []}
      - alertname: BanderaDiskFull
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical, job: bandera, instance: a}
            exp_annotations: {summary: "The disk of a is full."}

  - name: BanderaDiskSpaceLow
    interval: 1m
    input_series:
      - series: bandera_disk_available_bytes{job="bandera", instance="a"}
        values: "14x40"
      - series: bandera_disk_size_bytes{job="bandera", instance="a"}
        values: "100x40"
      - series: bandera_disk_available_bytes{job="bandera-ok", instance="a"}
        values: "16x40"
      - series: bandera_disk_size_bytes{job="bandera-ok", instance="a"}
        values: "100x40"
    alert_rule_test:
      - {alertname: BanderaDiskSpaceLow, eval_time: 9m, exp_alerts: []}
      - alertname: BanderaDiskSpaceLow
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a}
            exp_annotations: {summary: "Less than 15% of the disk of a is free."}

  - name: BanderaSlowFsync
    interval: 1m
    input_series:
      - series: bandera_log_fsync_duration_seconds_bucket{job="bandera", instance="a", le="0.5"}
        values: "0+30x40"
      - series: bandera_log_fsync_duration_seconds_bucket{job="bandera", instance="a", le="1"}
        values: "0+60x40"
      - series: bandera_log_fsync_duration_seconds_bucket{job="bandera", instance="a", le="+Inf"}
        values: "0+60x40"
      - series: bandera_log_fsync_duration_seconds_bucket{job="bandera-ok", instance="a", le="0.5"}
        values: "0+60x40"
      - series: bandera_log_fsync_duration_seconds_bucket{job="bandera-ok", instance="a", le="1"}
        values: "0+60x40"
      - series: bandera_log_fsync_duration_seconds_bucket{job="bandera-ok", instance="a", le="+Inf"}
        values: "0+60x40"
    alert_rule_test:
      - {alertname: BanderaSlowFsync, eval_time: 9m, exp_alerts: []}
      - alertname: BanderaSlowFsync
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a}
            exp_annotations: {summary: "The disk of a is slow."}

  - name: BanderaSlowPush
    interval: 1m
    input_series:
      - series: bandera_push_duration_seconds_bucket{job="bandera", instance="a", region="eu", le="1"}
        values: "0+30x40"
      - series: bandera_push_duration_seconds_bucket{job="bandera", instance="a", region="eu", le="2.5"}
        values: "0+60x40"
      - series: bandera_push_duration_seconds_bucket{job="bandera", instance="a", region="eu", le="+Inf"}
        values: "0+60x40"
      - series: bandera_push_duration_seconds_bucket{job="bandera-ok", instance="a", region="eu", le="1"}
        values: "0+60x40"
      - series: bandera_push_duration_seconds_bucket{job="bandera-ok", instance="a", region="eu", le="2.5"}
        values: "0+60x40"
      - series: bandera_push_duration_seconds_bucket{job="bandera-ok", instance="a", region="eu", le="+Inf"}
        values: "0+60x40"
    alert_rule_test:
      - {alertname: BanderaSlowPush, eval_time: 9m, exp_alerts: []}
      - alertname: BanderaSlowPush
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, region: eu}
            exp_annotations: {summary: "Changes reach clients slowly in eu."}

  - name: BanderaCertificateExpiresSoon
    interval: 1m
    input_series:
      - series: bandera_certificate_expiry_timestamp_seconds{job="bandera", instance="a", certificate="node"}
        values: "2505600x40"
      - series: bandera_certificate_expiry_timestamp_seconds{job="bandera-ok", instance="a", certificate="node"}
        values: "2678400x40"
    alert_rule_test:
      - {alertname: BanderaCertificateExpiresSoon, eval_time: 9m, exp_alerts: []}
      - alertname: BanderaCertificateExpiresSoon
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a, certificate: node}
            exp_annotations: {summary: "The node certificate of a expires within 30 days."}

  - name: BanderaCertificateExpiryImminent
    interval: 1m
    input_series:
      - series: bandera_certificate_expiry_timestamp_seconds{job="bandera", instance="a", certificate="node"}
        values: "172800x40"
      - series: bandera_certificate_expiry_timestamp_seconds{job="bandera-ok", instance="a", certificate="node"}
        values: "345600x40"
    alert_rule_test:
      - {alertname: BanderaCertificateExpiryImminent, eval_time: 9m, exp_alerts: []}
      - alertname: BanderaCertificateExpiryImminent
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical, job: bandera, instance: a, certificate: node}
            exp_annotations: {summary: "The node certificate of a expires within 3 days."}

  - name: BanderaNotificationsFailing
    interval: 1m
    input_series:
      - series: bandera_notification_delay_seconds{job="bandera", channel="late"}
        values: "0+60x40"
      - series: bandera_notifications_total{job="bandera", channel="lossy", result="dropped"}
        values: "0x20 1x20"
    alert_rule_test:
      - {alertname: BanderaNotificationsFailing, eval_time: 10m, exp_alerts: []}
      - alertname: BanderaNotificationsFailing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, channel: late}
            exp_annotations: {summary: "The channel late delays or drops notifications."}
          - exp_labels: {severity: warning, job: bandera, channel: lossy}
            exp_annotations: {summary: "The channel lossy delays or drops notifications."}

  - name: BanderaBackupOverdue
    interval: 1m
    input_series:
      - series: bandera_backup_interval_seconds{job="bandera", instance="a"}
        values: "300x60"
      - series: bandera_backup_last_success_timestamp_seconds{job="bandera", instance="a"}
        values: "0x60"
      - series: bandera_backup_last_success_timestamp_seconds{job="bandera", instance="b"}
        values: "0+60x30 1800x29"
    alert_rule_test:
      - {alertname: BanderaBackupOverdue, eval_time: 50m, exp_alerts: []}
      - alertname: BanderaBackupOverdue
        eval_time: 59m
        exp_alerts:
          - exp_labels: {severity: critical, job: bandera}
            exp_annotations: {summary: "The newest backup of bandera is older than two intervals."}

  - name: BanderaBackupFailing
    interval: 1m
    input_series:
      - series: bandera_backup_failures_total{job="bandera", instance="a"}
        values: "0+1x40"
      - series: bandera_backup_failures_total{job="bandera", instance="b"}
        values: "0 1x39"
    alert_rule_test:
      - alertname: BanderaBackupFailing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a}
            exp_annotations: {summary: "Scheduled backups fail repeatedly on a."}

  - name: BanderaClockOffset
    interval: 1m
    input_series:
      - series: bandera_clock_offset_seconds{job="bandera", instance="a"}
        values: "-4x40"
      - series: bandera_clock_offset_seconds{job="bandera-ok", instance="a"}
        values: "1x40"
    alert_rule_test:
      - {alertname: BanderaClockOffset, eval_time: 4m, exp_alerts: []}
      - alertname: BanderaClockOffset
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a}
            exp_annotations: {summary: "The clock of a differs from the cluster time."}

  - name: BanderaFileDescriptorsLow
    interval: 1m
    input_series:
      - series: process_open_fds{job="bandera", instance="a"}
        values: "81x40"
      - series: process_max_fds{job="bandera", instance="a"}
        values: "100x40"
      - series: process_open_fds{job="bandera-ok", instance="a"}
        values: "79x40"
      - series: process_max_fds{job="bandera-ok", instance="a"}
        values: "100x40"
    alert_rule_test:
      - {alertname: BanderaFileDescriptorsLow, eval_time: 4m, exp_alerts: []}
      - alertname: BanderaFileDescriptorsLow
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a}
            exp_annotations: {summary: "a uses more than 80% of its file descriptors."}

  - name: BanderaNoLeader when all nodes are down
    interval: 1m
    input_series:
      - series: up{job="bandera", instance="a"}
        values: "0x40"
    alert_rule_test:
      - {alertname: BanderaNoLeader, eval_time: 0m, exp_alerts: []}
      - alertname: BanderaNoLeader
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical, job: bandera}
            exp_annotations: {summary: "No node of bandera reports a leader."}
