package import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
package import Flags
internal import PeerProtocol
internal import Raft
internal import Relaying
internal import Replica
internal import Service

/// The health checks, from what the nodes have told this one.
extension ClusterHealthRequest {
    func answer(
        in context: ServiceContext,
        absent: [AbsentNode]
    ) async throws(Status) -> ClusterHealthResponse {
        let isOperator = context.caller.authority.permits(.manageCluster)
        let report = try await context.host.nodes()
        var expiries: [UInt64: Timestamp] = [:]
        for view in report.nodes where isOperator && view.isReachable {
            guard let end = view.vitals?.activity?.certificateEnd, end > 0 else { continue }
            expiries[view.member.id.rawValue] = Timestamp(milliseconds: end)
        }
        return ClusterHealthResponse(
            StatusResponse(report, absent: absent, in: context),
            expiries: expiries,
            channels: isOperator ? context.store.cluster.notifications.channels : [],
            relays: try? await RelaysRequest().answer(in: context),
            now: context.now
        )
    }
}

extension ClusterHealthResponse {
    /// The results of checks, with the worst of them as the status.
    package init(_ checks: [HealthFinding]) {
        self.init(
            status: checks.map(\.status).max { $0.code < $1.code } ?? .unknown,
            checks: checks
        )
    }

    /// Checks a cluster.
    ///
    /// The command line runs this itself, because released nodes lack the method.
    ///
    /// - Parameters:
    ///   - expiries: the end of each node's certificate; empty for all but operators, like `channels`.
    ///   - now: the cluster's time.
    package init(
        _ status: StatusResponse,
        expiries: [UInt64: Timestamp],
        channels: [NotificationChannel],
        relays: RelaysResponse? = nil,
        now: Timestamp
    ) {
        var checks = status.nodeChecks
        if !expiries.isEmpty {
            let warnings = CertificateExpiry.warnings(expiries, now: now)
            let good = "no certificate of a reachable node expires soon"
            checks.append(HealthFinding("certificates", .warning, warnings, else: good))
        }
        if !channels.isEmpty {
            let failing = channels.filter { !$0.error.isEmpty }.map {
                "channel \($0.name): \($0.error)"
            }
            checks.append(
                HealthFinding("notifications", .warning, failing, else: "no channel is failing")
            )
        }
        checks += status.networkAndBackupChecks
        if let check = relays?.check(now: now) { checks.append(check) }
        if let state = status.upgradeState {
            checks.append(HealthFinding(name: "upgrade", status: .ok, message: state.english))
        }
        self.init(checks)
    }
}

extension HealthFinding {
    fileprivate init(_ name: String, _ level: HealthLevel, _ problems: [String], else good: String)
    {
        self.init(
            name: name,
            status: problems.isEmpty ? .ok : level,
            message: problems.isEmpty ? good : problems.joined(separator: "; ")
        )
    }
}

extension RelaysResponse {
    /// `nil` without regional relays.
    fileprivate func check(now: Timestamp) -> HealthFinding? {
        guard !self.lost.isEmpty || self.relays.contains(where: \.isCertified) else { return nil }
        let lost = Dictionary(grouping: self.lost, by: \.name).map { name, rows in
            "relay \(name) has not served \(rows[0].environment)\(rows.count > 1 ? " and \(rows.count - 1) more" : "") since \(rows[0].seenAt.rfc3339): check its process and its token, or retire it with 'bandera certificates revoke relay \(name)'"
        }
        let expiring = self.relays.compactMap { relay -> String? in
            guard relay.isCertified, let end = relay.certificateExpiresAt,
                CertificateExpiry.isSoon(end, now: now)
            else { return nil }
            return
                "a certificate of relay \(relay.name) expires at \(CertificateExpiry.text(end, now: now))"
        }
        let problems = (lost.sorted() + Set(expiring).sorted()).prefix(
            HealthLimits.relayProblemsMax
        )
        return HealthFinding(
            "relays",
            .warning,
            Array(problems),
            else: "no regional relay is missing"
        )
    }
}

extension StatusResponse {
    fileprivate var nodeChecks: [HealthFinding] {
        let leader = self.nodes.first { $0.id == self.leader && $0.health != .unreachable }
        let unhealthy = self.nodes.filter { $0.health != .healthy }.map {
            "node \($0.id): \($0.healthText)"
        }
        let full = self.nodes.filter { $0.condition == .diskFull }.map {
            "the disk of node \($0.id) is full"
        }
        let drill = self.drill.isEmpty ? "" : "; \(self.drill) is running"
        return [
            HealthFinding(
                name: "connection",
                status: .ok,
                message: "node \(self.answeredBy) answered" + drill
            ),
            HealthFinding(
                name: "leader",
                status: leader == nil ? .critical : .ok,
                message: leader.map { "node \($0.id) is the leader" } ?? "there is no leader"
            ),
            HealthFinding("nodes", .warning, unhealthy, else: "all nodes are healthy"),
            HealthFinding("disks", .critical, full, else: "no reachable node has a full disk"),
            HealthFinding("clocks", .warning, self.clockWarnings, else: "the clocks agree"),
        ]
    }

    /// Leaves out what the answer does not say: earlier releases say none of it, and backups are for operators.
    fileprivate var networkAndBackupChecks: [HealthFinding] {
        let findings = self.findings
        func check(
            _ kind: ClusterFinding.Check,
            state: String?,
            isOnlyIfOK: Bool = true
        ) -> HealthFinding? {
            guard let state else { return nil }
            let found = findings.filter { $0.check == kind }
            let level: HealthLevel =
                found.isEmpty ? .ok : found.contains(where: \.isCritical) ? .critical : .warning
            let texts =
                found.map { $0.text(in: .english) } + (isOnlyIfOK && level != .ok ? [] : [state])
            return HealthFinding(
                name: kind.rawValue,
                status: level,
                message: texts.joined(separator: " ")
            )
        }
        return [
            check(.links, state: self.linkSummary),
            check(.timing, state: self.nodes.first { $0.id == self.answeredBy }?.timing?.text),
            check(.backups, state: self.backupState?.english, isOnlyIfOK: false),
            check(.group, state: self.absentNodes.isEmpty ? nil : ""),
            check(.events, state: findings.contains { $0.check == .events } ? "" : nil),
            check(.memory, state: findings.contains { $0.check == .memory } ? "" : nil),
        ].compactMap(\.self)
    }

    /// `nil` without links.
    private var linkSummary: String? {
        guard !self.links.isEmpty else { return nil }
        let longest = self.links.filter(\.isMeasured).max {
            $0.roundTripMicroseconds < $1.roundTripMicroseconds
        }
        return "no link is known to be broken"
            + (longest.map { "; the longest round trip is " + $0.roundTripText } ?? "")
    }
}
