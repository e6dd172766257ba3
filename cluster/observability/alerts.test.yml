# Run with: promtool test rules alerts.test.yml
# The job "bandera" has the problem. The job "bandera-ok" must raise no alert.
rule_files:
  - alerts.yml

tests:
  - name: BanderaNodeDown
    interval: 1m
    input_series:
      - series: up{job="bandera", instance="a"}
        values: "1x9 0x30"
      - series: bandera_node_info{job="bandera", instance="a", node_id="9", region="MX"}
        values: "1x4 stale"
      - series: bandera_node_info{job="bandera", instance="a", node_id="1", region="MX"}
        values: "_x5 1x4 stale"
      - series: up{job="bandera", instance="never-seen"}
        values: "0x40"
      - series: up{job="bandera-ok", instance="a"}
        values: "1x40"
    alert_rule_test:
      - {alertname: BanderaNodeDown, eval_time: 1m, exp_alerts: []}
      - alertname: BanderaNodeDown
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a, node_id: 1, region: MX}
            exp_annotations:
              summary: "Prometheus cannot scrape a, node 1 in MX."
              description: "The node is stopped or cut off, or rejects the metrics token."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderanodedown"
          - exp_labels: {severity: warning, job: bandera, instance: never-seen}
            exp_annotations:
              summary: "Prometheus cannot scrape never-seen."
              description: "The node is stopped or cut off, or rejects the metrics token."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderanodedown"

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
            exp_annotations:
              summary: "No node of bandera reports a leader."
              description: "All writes fail, including rollbacks. Start or reconnect a majority of the voters."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderanoleader"

  - name: BanderaMultipleLeaders
    interval: 1m
    input_series:
      - series: bandera_raft_is_leader{job="bandera", instance="a"}
        values: "1x40"
      - series: bandera_raft_is_leader{job="bandera", instance="b"}
        values: "1x40"
      - series: bandera_raft_is_leader{job="bandera-ok", instance="a"}
        values: "1x40"
      - series: bandera_raft_is_leader{job="bandera-ok", instance="b"}
        values: "0x29 1 0x9"
    alert_rule_test:
      - {alertname: BanderaMultipleLeaders, eval_time: 0m, exp_alerts: []}
      - alertname: BanderaMultipleLeaders
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical, job: bandera}
            exp_annotations:
              summary: "Several nodes of bandera claim to be the leader."
              description: "Two clusters may accept different writes. Find the one with your data, and stop the other."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderamultipleleaders"

  - name: BanderaRegionCutOff
    interval: 1m
    input_series:
      - series: bandera_node_info{job="bandera", instance="a", node_id="1", region="MX"}
        values: "1x40"
      - series: bandera_raft_is_leader{job="bandera", instance="a"}
        values: "1x40"
      - series: bandera_peer_reachable{job="bandera", instance="a", peer="2", peer_region="MX"}
        values: "0x40"
      - series: bandera_peer_reachable{job="bandera", instance="a", peer="3", peer_region="AR"}
        values: "0x40"
      - series: bandera_peer_reachable{job="bandera", instance="a", peer="4", peer_region="CO"}
        values: "0x40"
      - series: bandera_peer_reachable{job="bandera", instance="a", peer="5", peer_region="CO"}
        values: "1x40"
      - series: bandera_raft_is_leader{job="bandera", instance="c"}
        values: "0x40"
      - series: bandera_peer_reachable{job="bandera", instance="c", peer="5", peer_region="CO"}
        values: "0x40"
      - series: bandera_peer_reachable{job="bandera", instance="c", peer="3", peer_region="AR"}
        values: "1x40"
    alert_rule_test:
      - {alertname: BanderaRegionCutOff, eval_time: 0m, exp_alerts: []}
      - alertname: BanderaRegionCutOff
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical, job: bandera, region: AR}
            exp_annotations:
              summary: "The leader of bandera reaches no node in AR."
              description: "Nodes there reject writes, and serve old flags if they run. Check them and their network."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderaregioncutoff"

  - name: BanderaVoterUnreachable
    interval: 1m
    input_series:
      - series: bandera_raft_is_leader{job="bandera", instance="a"}
        values: "1x40"
      - series: bandera_peer_reachable{job="bandera", instance="a", peer="2", peer_region="CO"}
        values: "1x40"
      - series: bandera_peer_reachable{job="bandera", instance="a", peer="3", peer_region="AR"}
        values: "0x40"
      - series: bandera_peer_voter{job="bandera", instance="a", peer="3", peer_region="AR"}
        values: "1x40"
      - series: bandera_peer_reachable{job="bandera", instance="a", peer="4", peer_region="CL"}
        values: "0x40"
      - series: bandera_peer_voter{job="bandera", instance="a", peer="4", peer_region="CL"}
        values: "0x40"
      - series: bandera_peer_reachable{job="bandera", instance="b", peer="3", peer_region="AR"}
        values: "0x40"
    alert_rule_test:
      - {alertname: BanderaVoterUnreachable, eval_time: 4m, exp_alerts: []}
      - alertname: BanderaVoterUnreachable
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a, peer: 3, peer_region: AR}
            exp_annotations:
              summary: "The leader a cannot reach the voter 3 in AR."
              description: "Another failure may stop writes. Postpone maintenance."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderavoterunreachable"

  - name: BanderaLinkBroken
    interval: 1m
    input_series:
      - series: bandera_link_broken{job="bandera", instance="a", first="1", first_region="MX", second="3", second_region="AR"}
        values: "1x40"
      - series: bandera_link_broken{job="bandera", instance="c", first="1", first_region="MX", second="3", second_region="AR"}
        values: "1x40"
      - series: bandera_link_broken{job="bandera", instance="a", first="1", first_region="MX", second="2", second_region="CO"}
        values: "0x40"
    alert_rule_test:
      - {alertname: BanderaLinkBroken, eval_time: 1m, exp_alerts: []}
      - alertname: BanderaLinkBroken
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, first: 1, first_region: MX, second: 3, second_region: AR}
            exp_annotations:
              summary: "The link between node 1 in MX and node 3 in AR is broken."
              description: "Both nodes run, but cannot reach each other. Check the network and the firewalls."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderalinkbroken"

  - name: BanderaNodeNotReady
    interval: 1m
    input_series:
      - series: bandera_ready{job="bandera", instance="a"}
        values: "0x40"
      - series: bandera_node_info{job="bandera", instance="a", node_id="1", region="MX"}
        values: "1x40"
      - series: bandera_ready{job="bandera-ok", instance="a"}
        values: "1x40"
      - series: bandera_node_info{job="bandera-ok", instance="a", node_id="1", region="MX"}
        values: "1x40"
    alert_rule_test:
      - {alertname: BanderaNodeNotReady, eval_time: 4m, exp_alerts: []}
      - alertname: BanderaNodeNotReady
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a, node_id: 1, region: MX}
            exp_annotations:
              summary: "Node 1 in MX (a) is not ready."
              description: "It has no leader, lacks changes or cannot write. Its /readyz gives the cause."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderanodenotready"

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
            exp_annotations:
              summary: "The leader of bandera changes frequently."
              description: "Each change delays writes. Look for packet loss, CPU saturation and slow disks."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderafrequentleaderchanges"

  - name: BanderaTimingTooShort
    interval: 1m
    input_series:
      - series: bandera_raft_timing_too_short{job="bandera", instance="a"}
        values: "1x40"
      - series: bandera_node_info{job="bandera", instance="a", node_id="1", region="MX"}
        values: "1x40"
      - series: bandera_raft_timing_too_short{job="bandera-ok", instance="a"}
        values: "0x40"
      - series: bandera_node_info{job="bandera-ok", instance="a", node_id="1", region="MX"}
        values: "1x40"
    alert_rule_test:
      - {alertname: BanderaTimingTooShort, eval_time: 14m, exp_alerts: []}
      - alertname: BanderaTimingTooShort
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a, node_id: 1, region: MX}
            exp_annotations:
              summary: "Node 1 in MX (a) has an election timeout that is too short."
              description: "Needless elections can fail writes. Remove timing from its configuration."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderatimingtooshort"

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
            exp_annotations:
              summary: "More than 5% of the writes to bandera fail."
              description: "Changes of flags are refused or time out. Run bandera cluster health."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderawritesfailing"

  - name: BanderaDiskFull
    interval: 1m
    input_series:
      - series: bandera_disk_full{job="bandera", instance="a"}
        values: "1x40"
      - series: bandera_node_info{job="bandera", instance="a", node_id="1", region="MX"}
        values: "1x40"
      - series: bandera_disk_full{job="bandera-ok", instance="a"}
        values: "0x40"
      - series: bandera_node_info{job="bandera-ok", instance="a", node_id="1", region="MX"}
        values: "1x40"
    alert_rule_test:
      - {alertname: BanderaDiskFull, eval_time: 0m, exp_alerts: []}
      - alertname: BanderaDiskFull
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical, job: bandera, instance: a, node_id: 1, region: MX}
            exp_annotations:
              summary: "Node 1 in MX (a) has a full disk."
              description: "It acknowledges no writes. Free space outside the data folder, or enlarge the volume."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderadiskfull"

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
            exp_annotations:
              summary: "Less than 15% of the disk of a is free."
              description: "A snapshot needs room for a copy of the record store. Enlarge the volume."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderadiskspacelow"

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
            exp_annotations:
              summary: "The disk of a is slow."
              description: "Log writes take over 500 ms. Look for other users of the disk and for IOPS limits."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderaslowfsync"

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
            exp_annotations:
              summary: "Changes reach clients slowly in eu."
              description: "Clients acknowledge changes after more than a second. Check the CPU of the nodes there."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderaslowpush"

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
            exp_annotations:
              summary: "The node certificate of a expires within 30 days."
              description: "Connections fail once it expires. Renew it."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderacertificateexpiressoon"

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
            exp_annotations:
              summary: "The node certificate of a expires within 3 days."
              description: "Connections fail once it expires. Renew it now."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderacertificateexpiryimminent"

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
            exp_annotations:
              summary: "The channel late delays or drops notifications."
              description: "People may miss rollbacks and incidents. Read bandera notification log."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderanotificationsfailing"
          - exp_labels: {severity: warning, job: bandera, channel: lossy}
            exp_annotations:
              summary: "The channel lossy delays or drops notifications."
              description: "People may miss rollbacks and incidents. Read bandera notification log."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderanotificationsfailing"

  - name: BanderaNoBackups
    interval: 1m
    input_series:
      - series: bandera_backup_configured{job="bandera", instance="a"}
        values: "0x70"
      - series: bandera_backup_configured{job="bandera-ok", instance="a"}
        values: "1x70"
      - series: bandera_backup_configured{job="bandera-ok", instance="b"}
        values: "0x70"
    alert_rule_test:
      - {alertname: BanderaNoBackups, eval_time: 59m, exp_alerts: []}
      - alertname: BanderaNoBackups
        eval_time: 65m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera}
            exp_annotations:
              summary: "No node of bandera makes scheduled backups."
              description: "Losing all nodes would lose all data. Add backup to the configuration of every voter."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderanobackups"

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
            exp_annotations:
              summary: "The newest backup of bandera is older than two intervals."
              description: "A restore would lose more than planned. Make a backup now."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderabackupoverdue"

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
            exp_annotations:
              summary: "Scheduled backups fail repeatedly on a."
              description: "The event 'backup failed' in its log has the cause."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderabackupfailing"

  - name: BanderaRawEventsLost
    interval: 1m
    input_series:
      - series: bandera_raw_events_lost_total{job="bandera", instance="a", cause="quota"}
        values: "0x24 50x15"
      - series: bandera_raw_events_lost_total{job="bandera-ok", instance="a", cause="quota"}
        values: "50x40"
    alert_rule_test:
      - {alertname: BanderaRawEventsLost, eval_time: 24m, exp_alerts: []}
      - alertname: BanderaRawEventsLost
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a, cause: quota}
            exp_annotations:
              summary: "a loses raw events: quota."
              description: "Lists, exports and breakdowns are incomplete. Flags and guardrails are not affected."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderaraweventslost"

  - name: BanderaRawEventsFileFailing
    interval: 1m
    input_series:
      - series: bandera_raw_events_file_failing{job="bandera", instance="a"}
        values: "1x40"
      - series: bandera_raw_events_file_failing{job="bandera-ok", instance="a"}
        values: "0x27 1x12"
    alert_rule_test:
      - {alertname: BanderaRawEventsFileFailing, eval_time: 4m, exp_alerts: []}
      - alertname: BanderaRawEventsFileFailing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a}
            exp_annotations:
              summary: "a cannot use its file of raw events."
              description: "New raw events are lost. The event 'cannot keep raw events' in its log has the cause."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderaraweventsfilefailing"

  - name: BanderaEventEngineBehind
    interval: 1m
    input_series:
      - series: bandera_raw_events_lag_seconds{job="bandera", instance="a"}
        values: "0+60x40"
      - series: bandera_raw_events_engine_failing{job="bandera", instance="b"}
        values: "0x9 1x30"
      - series: bandera_raw_events_lag_seconds{job="bandera-ok", instance="a"}
        values: "299x40"
      - series: bandera_raw_events_engine_failing{job="bandera-ok", instance="a"}
        values: "0x40"
    alert_rule_test:
      - {alertname: BanderaEventEngineBehind, eval_time: 10m, exp_alerts: []}
      - alertname: BanderaEventEngineBehind
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a}
            exp_annotations:
              summary: "a cannot keep the event engine up to date."
              description: "Raw events wait on the node until its quota is full, and erasures wait too. Check the engine."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderaeventenginebehind"
          - exp_labels: {severity: warning, job: bandera, instance: b}
            exp_annotations:
              summary: "b cannot keep the event engine up to date."
              description: "Raw events wait on the node until its quota is full, and erasures wait too. Check the engine."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderaeventenginebehind"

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
            exp_annotations:
              summary: "The clock of a differs from the cluster time."
              description: "The difference is 3 seconds or more. Check NTP on that machine."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderaclockoffset"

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
            exp_annotations:
              summary: "a uses more than 80% of its file descriptors."
              description: "New connections will fail. Raise LimitNOFILE, or add a node."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderafiledescriptorslow"

  - name: BanderaThreadStalled
    interval: 1m
    input_series:
      - series: bandera_thread_stall_seconds{job="bandera", instance="a", thread="log"}
        values: "0+60x40"
      - series: bandera_thread_stall_seconds{job="bandera-ok", instance="a", thread="log"}
        values: "2x40"
    alert_rule_test:
      - {alertname: BanderaThreadStalled, eval_time: 1m, exp_alerts: []}
      - alertname: BanderaThreadStalled
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical, job: bandera, instance: a, thread: log}
            exp_annotations:
              summary: "The thread log of a hangs."
              description: "The node cannot do its work. Run bandera cluster diagnose, then check its disk and CPU."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderathreadstalled"

  - name: BanderaFrequentStalls
    interval: 1m
    input_series:
      - series: bandera_thread_stalled_seconds_total{job="bandera", instance="a", thread="consensus"}
        values: "0+4x40"
      - series: bandera_thread_stalled_seconds_total{job="bandera-ok", instance="a", thread="consensus"}
        values: "0x25 3x15"
    alert_rule_test:
      - {alertname: BanderaFrequentStalls, eval_time: 1m, exp_alerts: []}
      - alertname: BanderaFrequentStalls
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a, thread: consensus}
            exp_annotations:
              summary: "The thread consensus of a stalled for more than 10 seconds in 10 minutes."
              description: "Stalls delay calls and can cause elections. The event 'thread resumed' in its log has their times."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderafrequentstalls"

  - name: BanderaMemoryHigh
    interval: 1m
    input_series:
      - series: process_resident_memory_bytes{job="bandera", instance="a"}
        values: "90x40"
      - series: bandera_memory_limit_bytes{job="bandera", instance="a"}
        values: "100x40"
      - series: process_resident_memory_bytes{job="bandera-ok", instance="a"}
        values: "70x40"
      - series: bandera_memory_limit_bytes{job="bandera-ok", instance="a"}
        values: "100x40"
    alert_rule_test:
      - {alertname: BanderaMemoryHigh, eval_time: 0m, exp_alerts: []}
      - alertname: BanderaMemoryHigh
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a}
            exp_annotations:
              summary: "a is near its memory limit."
              description: "The kernel kills the process at the limit, and all nodes hold the same data. Raise the limit."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderamemoryhigh"

  - name: BanderaRecordStoreBehind
    interval: 1m
    input_series:
      - series: bandera_raft_applied_index{job="bandera", instance="a"}
        values: "100x40"
      - series: bandera_record_store_lag_entries{job="bandera", instance="a"}
        values: "3x40"
      - series: bandera_raft_applied_index{job="bandera-ok", instance="a"}
        values: "100+1000x40"
      - series: bandera_record_store_lag_entries{job="bandera-ok", instance="a"}
        values: "50x40"
    alert_rule_test:
      - {alertname: BanderaRecordStoreBehind, eval_time: 2m, exp_alerts: []}
      - alertname: BanderaRecordStoreBehind
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a}
            exp_annotations:
              summary: "The record store of a is more than a minute behind."
              description: "History and backups wait, and writes will too. Check its disk, and whether a program locks the file."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderarecordstorebehind"

  - name: BanderaRecordStoreLarge
    interval: 1m
    input_series:
      - series: bandera_record_store_bytes{job="bandera", instance="a"}
        values: "60x40"
      - series: bandera_disk_available_bytes{job="bandera", instance="a"}
        values: "40x40"
      - series: bandera_record_store_bytes{job="bandera-ok", instance="a"}
        values: "30x40"
      - series: bandera_disk_available_bytes{job="bandera-ok", instance="a"}
        values: "70x40"
    alert_rule_test:
      - {alertname: BanderaRecordStoreLarge, eval_time: 1m, exp_alerts: []}
      - alertname: BanderaRecordStoreLarge
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, instance: a}
            exp_annotations:
              summary: "The record store of a is larger than the free disk space."
              description: "Snapshots and backups need room for a copy. Enlarge the volume, or prune the history."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderarecordstorelarge"

  - name: BanderaRelayGone
    interval: 1m
    input_series:
      - series: bandera_relay_connected{job="bandera", instance="a", relay="lima", region="PE"}
        values: "1x9 stale"
      - series: bandera_relay_connected{job="bandera-ok", instance="a", relay="lima", region="PE"}
        values: "1x9 stale"
      - series: bandera_relay_connected{job="bandera-ok", instance="b", relay="lima", region="PE"}
        values: "_x11 1x30"
    alert_rule_test:
      - {alertname: BanderaRelayGone, eval_time: 12m, exp_alerts: []}
      - alertname: BanderaRelayGone
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, relay: lima, region: PE}
            exp_annotations:
              summary: "The relay lima in PE has left bandera."
              description: "It is stopped or cut off, or its token was revoked. Its clients use other servers, or keep old flags."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderarelaygone"

  - name: BanderaRelayCertificateExpiresSoon
    interval: 1m
    input_series:
      - series: bandera_relay_certificate_expiry_timestamp_seconds{job="bandera", instance="a", relay="lima", region="PE"}
        values: "86400x40"
      - series: bandera_relay_certificate_expiry_timestamp_seconds{job="bandera-ok", instance="a", relay="lima", region="PE"}
        values: "8640000x40"
    alert_rule_test:
      - {alertname: BanderaRelayCertificateExpiresSoon, eval_time: 1m, exp_alerts: []}
      - alertname: BanderaRelayCertificateExpiresSoon
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: bandera, relay: lima, region: PE}
            exp_annotations:
              summary: "A certificate of the relay lima in PE expires within 30 days."
              description: "Its clients cannot connect once it expires. Renew it."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderarelaycertificateexpiressoon"

  - name: BanderaDrillRunning
    interval: 1m
    input_series:
      - series: bandera_drill_running{job="bandera", instance="a"}
        values: "0x29 1x10"
      - series: bandera_drill_running{job="bandera-ok", instance="a"}
        values: "0x40"
    alert_rule_test:
      - {alertname: BanderaDrillRunning, eval_time: 29m, exp_alerts: []}
      - alertname: BanderaDrillRunning
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: info, job: bandera}
            exp_annotations:
              summary: "A drill is running in bandera."
              description: "Nodes fail on purpose. Use this alert to inhibit others."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderadrillrunning"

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
            exp_annotations:
              summary: "No node of bandera reports a leader."
              description: "All writes fail, including rollbacks. Start or reconnect a majority of the voters."
              runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderanoleader"
