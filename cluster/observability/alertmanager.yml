# Add this to the configuration of Alertmanager, so that a drill pages nobody.
inhibit_rules:
  # Alerts of Prometheus that the faults of drills can raise.
  - source_matchers: [alertname = BanderaDrillRunning]
    target_matchers:
      - alertname =~ "Bandera(Node.*|NoLeader|RegionCutOff|VoterUnreachable|LinkBroken|FrequentLeaderChanges|TimingTooShort|WritesFailing|DiskFull|Slow.*|Certificate.*|ClockOffset|ThreadStalled|FrequentStalls|RecordStoreBehind)"
    equal: [job]

route:
  receiver: on-call
  routes:
    - matchers: [alertname = BanderaDrillRunning]
      receiver: nobody
    # Incidents that a notification channel sends during a drill.
    - matchers: [drill != ""]
      receiver: nobody

receivers:
  - name: on-call
  - name: nobody
