internal import BanderaClientProtocol
internal import Flags
internal import NIOCore
internal import PeerProtocol
internal import Raft
internal import Replica
internal import Service
internal import Synchronization

/// One response of `/metrics`.
///
/// No label depends on tenants or clients: size and cost grow only with nodes, client loops,
/// regional relays and notification channels.
struct Scrape: Sendable {
    let node: NodeServices
    let report: NodesReport
    let readiness: Readiness.State
    let isDrillRunning: Bool

    /// Reads files, so it must not run on an event loop.
    func render() -> String {
        var text = PrometheusText()
        self.addNode(to: &text)
        self.addConsensus(to: &text)
        let nodes = self.report.statuses(seenFrom: self.node.local)
        self.addTiming(nodes.first { $0.id == self.node.local.id.rawValue }?.timing, to: &text)
        self.addPeers(to: &text)
        self.addLinks(between: nodes, to: &text)
        for feature in self.node.features.all {
            feature.addMetrics(to: &text, now: self.node.time.now)
        }
        text.addBackups(
            self.node.metrics.backups.withLock { $0 },
            ageMilliseconds: BackupSummary(nodes)?.age(at: self.node.time.now)
        )

        self.addStorage(to: &text)
        self.addClients(to: &text)
        text.addDisk(of: self.node.configuration.data)
        text.addProcess()
        return text.text
    }

    /// The metrics that need neither another thread nor the disk.
    static func partial(of node: NodeServices) -> String {
        var text = PrometheusText()
        Self.addIdentity(of: node, to: &text)
        node.features.threadWatch.addMetrics(to: &text, now: node.time.now)
        text.addProcess()
        return text.text
    }

    /// Returns a function that passes a scrape to `finish`, unless a partial one has replaced it after a timeout.
    ///
    /// Call both functions on `eventLoop`.
    static func limitingWait(
        of node: NodeServices,
        on eventLoop: any EventLoop,
        _ finish: @escaping (String?) -> Void
    ) -> (String?) -> Void {
        var isLate = false
        let timer = eventLoop.assumeIsolated().scheduleTask(in: NodeLimits.scrapeTimeout) {
            isLate = true
            finish(Self.partial(of: node))
        }
        return { text in
            timer.cancel()
            if !isLate { finish(text) }
        }
    }

    var own: NodeView? { self.report.view(of: self.node.local.id) }

    private static func addIdentity(of node: NodeServices, to text: inout PrometheusText) {
        let local = node.local
        let labels: PrometheusText.Labels = [
            ("cluster_name", node.profile.cluster), ("node_id", "\(local.id.rawValue)"),
            ("region", local.region), ("version", ProductVersion.text),
        ]
        text.add("bandera_node_info", "Identity of the node.", samples: [(labels, 1)])
    }

    private func addNode(to text: inout PrometheusText) {
        Self.addIdentity(of: self.node, to: &text)
        text.add("bandera_ready", "Whether /readyz succeeds.", self.readiness == .ready ? 1 : 0)
        text.add(
            "bandera_drill_running",
            "Whether a drill is running.",
            self.isDrillRunning ? 1 : 0
        )
        text.add(
            "process_start_time_seconds",
            "Start of the node, in Unix time.",
            Double(self.node.metrics.startedAtMilliseconds) / 1e3
        )
        text.add(
            "bandera_clock_offset_seconds",
            "How far the node's clock is ahead of the cluster time.",
            self.own?.clockAheadMilliseconds.map { Double($0) / 1e3 }
        )
        text.add(
            "bandera_certificate_expiry_timestamp_seconds",
            "Expiry of the certificates in use, in Unix time.",
            by: "certificate",
            self.node.certificates.validities.map { ($0.name, Double($0.end)) }
        )
    }

    private func addConsensus(to text: inout PrometheusText) {
        guard let vitals = self.own?.vitals else { return }
        let consensus = self.node.metrics.consensus.withLock { $0 }
        let reachable = self.report.nodes.count {
            $0.isReachable && consensus.voters.contains($0.member.id)
        }
        text.add(
            "bandera_raft_has_leader",
            "Whether a leader is known.",
            vitals.leader == nil ? 0 : 1
        )
        text.add(
            "bandera_raft_is_leader",
            "Whether this node leads.",
            vitals.role == .leader ? 1 : 0
        )
        text.add("bandera_raft_term", "Current term.", Double(vitals.term.rawValue))
        text.add(
            "bandera_raft_commit_index",
            "Last committed entry.",
            Double(vitals.commit.rawValue)
        )
        text.add(
            "bandera_raft_applied_index",
            "Last applied entry.",
            Double(vitals.applied.rawValue)
        )
        text.add("bandera_raft_voters", "Voting members.", Double(consensus.voters.count))
        text.add("bandera_raft_reachable_voters", "Voters that are reachable.", Double(reachable))
        text.add(
            "bandera_raft_leader_changes_total",
            "Changes of the leader.",
            Double(consensus.leaderChanges)
        )
        text.add(
            "bandera_raft_snapshots_installed_total",
            "Snapshots received and installed.",
            Double(consensus.snapshotsInstalled)
        )
    }

    private func addStorage(to text: inout PrometheusText) {
        text.add("bandera_log_entries_total", "Entries appended.", Double(self.report.log.entries))
        text.add(
            "bandera_log_fsync_duration_seconds",
            "Time to write and synchronize a batch of log entries.",
            histograms: [self.node.metrics.logAppends.histogram]
        )
        text.add(
            "bandera_record_store_transaction_duration_seconds",
            "Time to write a batch of applied commands to the record store.",
            histograms: [self.node.metrics.recordTransactions.histogram]
        )
        text.add(
            "bandera_record_store_lag_entries",
            "Applied entries that the record store lacks.",
            Double(self.node.metrics.consensus.withLock { $0.recordStoreLag })
        )
        text.add(
            "bandera_disk_full",
            "Whether writes wait for disk space.",
            self.readiness == .diskFull ? 1 : 0
        )
    }

    private func addClients(to text: inout PrometheusText) {
        let loops = self.node.metrics.loops.withLock { $0 }
        let counts = loops.map(\.counts)
        text.addClients(loops, region: self.node.local.region)

        text.add(
            "bandera_writes_total",
            "Writes of clients, including those that were refused before consensus.",
            by: "result",
            [
                ("applied", counts.sum(\.writesApplied)),
                ("rejected", counts.sum(\.writesRejected)),
                ("failed", counts.sum(\.writesFailed)),
            ]
        )
        text.add(
            "bandera_write_duration_seconds",
            "Time from submitting a write to its result.",
            histograms: loops.map(\.writes.histogram)
        )
    }
}
