# The runbook links lead to the manual of the package. If you publish the manual, replace their beginning.
groups:
  - name: bandera
    rules:
      # A node that is down reports no identity, so its last one is used.
      - alert: BanderaNodeDown
        expr: >-
          (up{job=~"bandera.*"} == 0) * on (job, instance) group_left (node_id, region)
            topk by (job, instance) (1, max_over_time(timestamp(bandera_node_info)[1d:1m]))
          or on (job, instance) up{job=~"bandera.*"} == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}{{ if $labels.node_id }}, node {{ $labels.node_id }} in {{ $labels.region }}{{ end }}."
          description: "The node is stopped or cut off, or rejects the metrics token."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderanodedown"

      - alert: BanderaNoLeader
        expr: count by (job) (up{job=~"bandera.*"}) unless max by (job) (bandera_raft_has_leader) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "No node of {{ $labels.job }} reports a leader."
          description: "All writes fail, including rollbacks. Start or reconnect a majority of the voters."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderanoleader"

      - alert: BanderaMultipleLeaders
        expr: count by (job) (bandera_raft_is_leader == 1) > 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Several nodes of {{ $labels.job }} claim to be the leader."
          description: "Two clusters may accept different writes. Find the one with your data, and stop the other."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderamultipleleaders"

      - alert: BanderaRegionCutOff
        expr: >-
          max by (job, region) (
            label_replace(bandera_peer_reachable{peer_region!=""}, "region", "$1", "peer_region", "(.*)")
            and on (job, instance) bandera_raft_is_leader == 1
          ) == 0
          unless on (job, region) (bandera_node_info and on (job, instance) bandera_raft_is_leader == 1)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The leader of {{ $labels.job }} reaches no node in {{ $labels.region }}."
          description: "Nodes there reject writes, and serve old flags if they run. Check them and their network."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderaregioncutoff"

      - alert: BanderaVoterUnreachable
        expr: >-
          (bandera_peer_reachable == 0 unless bandera_peer_voter == 0)
          and on (job, instance) bandera_raft_is_leader == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The leader {{ $labels.instance }} cannot reach the voter {{ $labels.peer }} in {{ $labels.peer_region }}."
          description: "Another failure may stop writes. Postpone maintenance."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderavoterunreachable"

      - alert: BanderaLinkBroken
        expr: max by (job, first, first_region, second, second_region) (bandera_link_broken) == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The link between node {{ $labels.first }} in {{ $labels.first_region }} and node {{ $labels.second }} in {{ $labels.second_region }} is broken."
          description: "Both nodes run, but cannot reach each other. Check the network and the firewalls."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderalinkbroken"

      - alert: BanderaNodeNotReady
        expr: (bandera_ready == 0) * on (job, instance) group_left (node_id, region) bandera_node_info
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node_id }} in {{ $labels.region }} ({{ $labels.instance }}) is not ready."
          description: "It has no leader, lacks changes or cannot write. Its /readyz gives the cause."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderanodenotready"

      - alert: BanderaFrequentLeaderChanges
        expr: max by (job) (increase(bandera_raft_leader_changes_total[15m])) >= 4
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The leader of {{ $labels.job }} changes frequently."
          description: "Each change delays writes. Look for packet loss, CPU saturation and slow disks."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderafrequentleaderchanges"

      - alert: BanderaTimingTooShort
        expr: (bandera_raft_timing_too_short == 1) * on (job, instance) group_left (node_id, region) bandera_node_info
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node_id }} in {{ $labels.region }} ({{ $labels.instance }}) has an election timeout that is too short."
          description: "Needless elections can fail writes. Remove timing from its configuration."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderatimingtooshort"

      - alert: BanderaWritesFailing
        expr: >-
          sum by (job) (rate(bandera_writes_total{result="failed"}[5m]))
          / sum by (job) (rate(bandera_writes_total[5m])) > 0.05
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "More than 5% of the writes to {{ $labels.job }} fail."
          description: "Changes of flags are refused or time out. Run bandera cluster health."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderawritesfailing"

      - alert: BanderaDiskFull
        expr: (bandera_disk_full == 1) * on (job, instance) group_left (node_id, region) bandera_node_info
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Node {{ $labels.node_id }} in {{ $labels.region }} ({{ $labels.instance }}) has a full disk."
          description: "It acknowledges no writes. Free space outside the data folder, or enlarge the volume."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderadiskfull"

      - alert: BanderaDiskSpaceLow
        expr: bandera_disk_available_bytes / bandera_disk_size_bytes < 0.15
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Less than 15% of the disk of {{ $labels.instance }} is free."
          description: "A snapshot needs room for a copy of the record store. Enlarge the volume."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderadiskspacelow"

      - alert: BanderaSlowFsync
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, le) (rate(bandera_log_fsync_duration_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.instance }} is slow."
          description: "Log writes take over 500 ms. Look for other users of the disk and for IOPS limits."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderaslowfsync"

      - alert: BanderaSlowPush
        expr: histogram_quantile(0.99, sum by (job, region, le) (rate(bandera_push_duration_seconds_bucket[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Changes reach clients slowly in {{ $labels.region }}."
          description: "Clients acknowledge changes after more than a second. Check the CPU of the nodes there."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderaslowpush"

      - alert: BanderaCertificateExpiresSoon
        expr: bandera_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The {{ $labels.certificate }} certificate of {{ $labels.instance }} expires within 30 days."
          description: "Connections fail once it expires. Renew it."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderacertificateexpiressoon"

      - alert: BanderaCertificateExpiryImminent
        expr: bandera_certificate_expiry_timestamp_seconds - time() < 3 * 86400
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "The {{ $labels.certificate }} certificate of {{ $labels.instance }} expires within 3 days."
          description: "Connections fail once it expires. Renew it now."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderacertificateexpiryimminent"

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
          description: "People may miss rollbacks and incidents. Read bandera notification log."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderanotificationsfailing"

      - alert: BanderaNoBackups
        expr: max by (job) (bandera_backup_configured) == 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "No node of {{ $labels.job }} makes scheduled backups."
          description: "Losing all nodes would lose all data. Add backup to the configuration of every voter."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderanobackups"

      - alert: BanderaBackupOverdue
        expr: >-
          time() - max by (job) (bandera_backup_last_success_timestamp_seconds)
          > 2 * max by (job) (bandera_backup_interval_seconds)
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: "The newest backup of {{ $labels.job }} is older than two intervals."
          description: "A restore would lose more than planned. Make a backup now."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderabackupoverdue"

      - alert: BanderaBackupFailing
        expr: increase(bandera_backup_failures_total[3h]) >= 2
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Scheduled backups fail repeatedly on {{ $labels.instance }}."
          description: "The event 'backup failed' in its log has the cause."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderabackupfailing"

      - alert: BanderaRawEventsLost
        expr: increase(bandera_raw_events_lost_total[15m]) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} loses raw events: {{ $labels.cause }}."
          description: "Lists, exports and breakdowns are incomplete. Flags and guardrails are not affected."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderaraweventslost"

      - alert: BanderaRawEventsFileFailing
        expr: bandera_raw_events_file_failing == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot use its file of raw events."
          description: "New raw events are lost. The event 'cannot keep raw events' in its log has the cause."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderaraweventsfilefailing"

      - alert: BanderaEventEngineBehind
        expr: >-
          bandera_raw_events_lag_seconds > 300
          or bandera_raw_events_engine_failing == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot keep the event engine up to date."
          description: "Raw events wait on the node until its quota is full, and erasures wait too. Check the engine."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderaeventenginebehind"

      - alert: BanderaClockOffset
        expr: abs(bandera_clock_offset_seconds) >= 3
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the cluster time."
          description: "The difference is 3 seconds or more. Check NTP on that machine."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderaclockoffset"

      - alert: BanderaFileDescriptorsLow
        expr: process_open_fds{job=~"bandera.*"} / process_max_fds > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} uses more than 80% of its file descriptors."
          description: "New connections will fail. Raise LimitNOFILE, or add a node."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderafiledescriptorslow"

      - alert: BanderaThreadStalled
        expr: bandera_thread_stall_seconds > 10
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The thread {{ $labels.thread }} of {{ $labels.instance }} hangs."
          description: "The node cannot do its work. Run bandera cluster diagnose, then check its disk and CPU."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderathreadstalled"

      - alert: BanderaFrequentStalls
        expr: >-
          increase(bandera_thread_stalled_seconds_total[10m]) > 10
          unless bandera_thread_stall_seconds > 10
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The thread {{ $labels.thread }} of {{ $labels.instance }} stalled for more than 10 seconds in 10 minutes."
          description: "Stalls delay calls and can cause elections. The event 'thread resumed' in its log has their times."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderafrequentstalls"

      - alert: BanderaMemoryHigh
        expr: process_resident_memory_bytes / bandera_memory_limit_bytes > 0.8 or bandera_memory_low * 1 > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is near its memory limit."
          description: "The kernel kills the process at the limit, and all nodes hold the same data. Raise the limit."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderamemoryhigh"

      - alert: BanderaRecordStoreBehind
        expr: >-
          bandera_raft_applied_index - bandera_record_store_lag_entries < bandera_raft_applied_index offset 1m
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The record store of {{ $labels.instance }} is more than a minute behind."
          description: "History and backups wait, and writes will too. Check its disk, and whether a program locks the file."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderarecordstorebehind"

      - alert: BanderaRecordStoreLarge
        expr: bandera_record_store_bytes > bandera_disk_available_bytes
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "The record store of {{ $labels.instance }} is larger than the free disk space."
          description: "Snapshots and backups need room for a copy. Enlarge the volume, or prune the history."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderarecordstorelarge"

      - alert: BanderaRelayGone
        expr: >-
          max by (job, relay, region) (max_over_time(bandera_relay_connected[1d]))
          unless on (job, relay) bandera_relay_connected
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The relay {{ $labels.relay }} in {{ $labels.region }} has left {{ $labels.job }}."
          description: "It is stopped or cut off, or its token was revoked. Its clients use other servers, or keep old flags."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderarelaygone"

      - alert: BanderaRelayCertificateExpiresSoon
        expr: >-
          max by (job, relay, region) (bandera_relay_certificate_expiry_timestamp_seconds) - time() < 30 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A certificate of the relay {{ $labels.relay }} in {{ $labels.region }} expires within 30 days."
          description: "Its clients cannot connect once it expires. Renew it."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderarelaycertificateexpiressoon"

      - alert: BanderaDrillRunning
        expr: max by (job) (bandera_drill_running) == 1
        labels:
          severity: info
        annotations:
          summary: "A drill is running in {{ $labels.job }}."
          description: "Nodes fail on purpose. Use this alert to inhibit others."
          runbook_url: "file:///usr/share/doc/bandera/Sources/Documentation/Operations/Observability.md#banderadrillrunning"
