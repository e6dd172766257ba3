internal import BanderaClientProtocol
internal import Flags

/// The results of the checks of `bandera cluster health`.
struct ClusterHealth: JSONAnswer {
    /// The raw values are the exit codes of Nagios plugins.
    enum Level: Int32 {
        case ok, warning, critical, unknown

        var name: String { "\(self)" }
    }

    struct Check {
        let name: String
        let level: Level
        let message: String
    }

    let checks: [Check]
    /// Empty if the cluster did not answer.
    let nodes: [NodeStatus]

    var level: Level { self.checks.map(\.level).max { $0.rawValue < $1.rawValue } ?? .unknown }
    var healthyCount: Int { self.nodes.count { $0.health == .healthy } }

    /// The health of a cluster whose status could not be read.
    init(_ failure: CommandFailure) {
        let level: Level = failure.status == .unavailable ? .critical : .unknown
        self.checks = [Check(name: "connection", level: level, message: failure.what)]
        self.nodes = []
    }

    init(_ status: StatusResponse, expiries: [UInt64: Timestamp], channels: [NotificationChannel]) {
        func check(_ name: String, _ level: Level, _ problems: [String], else good: String) -> Check
        {
            problems.isEmpty
                ? Check(name: name, level: .ok, message: good)
                : Check(name: name, level: level, message: problems.joined(separator: "; "))
        }
        let leader = status.nodes.first { $0.id == status.leader && $0.health != .unreachable }
        let unhealthy = status.nodes.filter { $0.health != .healthy }.map {
            "node \($0.id): \(ClusterRendering.health($0))"
        }
        let full = status.nodes.filter { $0.condition == .diskFull }.map {
            "the disk of node \($0.id) is full"
        }
        let drill = status.drill.isEmpty ? "" : "; \(status.drill) is running"
        self.nodes = status.nodes
        var checks = [
            Check(
                name: "connection",
                level: .ok,
                message: "node \(status.answeredBy) answered" + drill
            ),
            Check(
                name: "leader",
                level: leader == nil ? .critical : .ok,
                message: leader.map { "node \($0.id) is the leader" } ?? "there is no leader"
            ),
            check("nodes", .warning, unhealthy, else: "all nodes are healthy"),
            check("disks", .critical, full, else: "no reachable node has a full disk"),
            check(
                "clocks",
                .warning,
                ClusterRendering.clockWarnings(status),
                else: "the clocks agree"
            ),
        ]
        // Only operators receive the addresses at which the certificates are read.
        if !expiries.isEmpty {
            let warnings = ClusterRendering.certificateWarnings(status, expiries: expiries)
            checks.append(
                check(
                    "certificates",
                    .warning,
                    warnings,
                    else: "no certificate of a reachable node expires soon"
                )
            )
        }
        if !channels.isEmpty {
            let failing = channels.filter { !$0.error.isEmpty }.map {
                "channel \($0.name): \($0.error)"
            }
            checks.append(check("notifications", .warning, failing, else: "no channel is failing"))
        }
        self.checks = checks + Self.networkAndBackupChecks(status)
    }

    /// Leaves out what the answer does not say: earlier releases say none of it, and backups are for operators.
    private static func networkAndBackupChecks(_ status: StatusResponse) -> [Check] {
        let findings = status.findings
        func check(_ kind: ClusterFinding.Check, state: String?, isOnlyIfOK: Bool = true) -> Check?
        {
            guard let state else { return nil }
            let found = findings.filter { $0.check == kind }
            let level: Level =
                found.isEmpty ? .ok : found.contains(where: \.isCritical) ? .critical : .warning
            let texts =
                found.map { $0.text(in: .english) } + (isOnlyIfOK && level != .ok ? [] : [state])
            return Check(name: kind.rawValue, level: level, message: texts.joined(separator: " "))
        }
        return [
            check(.links, state: ClusterRendering.linkSummary(status)),
            check(.timing, state: ClusterRendering.timingSummary(status)),
            check(.backups, state: status.backupState?.english, isOnlyIfOK: false),
            check(.group, state: status.absentNodes.isEmpty ? nil : ""),
        ].compactMap(\.self)
    }

    func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("status", self.level.name)
        json.members("checks", self.checks) { check, json in
            json.beginObject()
            json.member("name", check.name)
            json.member("status", check.level.name)
            json.member("message", check.message)
            json.endObject()
        }
        json.endObject()
    }
}
