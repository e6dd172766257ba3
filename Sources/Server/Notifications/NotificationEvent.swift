internal import Advice
package import BanderaChecksum
internal import FlagStore
package import Flags

/// Something that channels report.
package struct NotificationEvent: Hashable, Sendable {
    /// What happened.
    package enum Subject: Hashable, Sendable {
        case alert(Alert)
        case approval(ReportedApproval)
        case flag(EnvironmentID, key: String, action: String)
        case incident(NodeIncident)
        case test(node: UInt64)
    }

    static let approvalRequested = "approval_requested"
    static let approvalDecided = "approval_decided"
    static let flagChanged = "flag_changed"
    static let guardrailWarning = "guardrail_warning"
    static let scheduleFailed = "schedule_failed"

    /// The same for every attempt and on every node.
    package let id: String
    package internal(set) var subject: Subject
    package let time: Timestamp
    /// The id of the history row; 0 if there is none.
    package internal(set) var row: UInt64 = 0
    var actor = ""
    var reason = ""
    /// The segment through which a flag changed; empty if the flag itself was edited.
    var segment = ""
    /// The impact of a change of a flag on users; `nil` if it is not known.
    var impact: ChangeImpact?
    /// The change set that was applied; `subject` is then its first change.
    package internal(set) var changeSet: ReportedChangeSet?
    /// When the receiver first accepted it; `nil` unless it is repeated.
    var deliveredAt: Timestamp?

    /// An event that is not in the history.
    package init(id: String, _ subject: Subject, at time: Timestamp) {
        self.id = id
        self.subject = subject
        self.time = time
    }

    /// An incident that is sent without the history.
    package init(_ incident: NodeIncident, now: Timestamp) {
        let id = "\(incident.eventType)-\(incident.node)-\(incident.startedAt.milliseconds)"
        self.init(id: id, .incident(incident), at: incident.isResolved ? now : incident.startedAt)
    }

    /// `nil` if the row is no event.
    package init?(_ chained: ChainedRow) {
        let row = chained.link
        let subject: Subject
        switch ObjectHistoryRow.Kind(rawValue: row.kind) {
        case .alert where row.action == HistoryAction.create.rawValue:
            guard let alert = try? Alert(document: JSONReader.value(row.after)) else { return nil }
            subject = .alert(alert)
        case .incident:
            guard let incident = try? NodeIncident(document: JSONReader.value(row.after)) else {
                return nil
            }
            subject = .incident(incident)
        case .segment,
            nil where row.kind == "flag":
            let environment = EnvironmentID(
                organization: row.organization,
                environment: row.environment
            )
            subject = .flag(environment, key: row.subject, action: row.action)
        default: return nil
        }
        self.init(chained, subject)
        if row.kind == ObjectHistoryRow.Kind.segment.rawValue { self.segment = row.subject }
    }

    /// The event of an applied change set; `nil` without parts.
    init?(_ chained: ChainedRow, parts: [ChainedRow]) {
        guard
            let lead = (parts.first { $0.link.kind == "flag" } ?? parts.first).flatMap({ Self($0) }
            ),
            let set = try? ChangeSet(document: JSONReader.value(chained.link.after))
        else { return nil }
        self.init(chained, lead.subject)
        self.segment = lead.segment
        self.changeSet = ReportedChangeSet(set, parts: parts.map(\.link))
    }

    init(_ chained: ChainedRow, _ subject: Subject) {
        let row = chained.link
        // The hash tells clusters apart, and revisions that are used again after a restore.
        self.init(
            id: "\(row.revision)-\(chained.hash.prefix(12))",
            subject,
            at: Timestamp(milliseconds: row.time)
        )
        self.row = row.id
        self.actor = self.incident == nil ? Principal(row.actor).actor : ""
        self.reason = row.reason
    }

    /// Such as `emergency_rollback` or `node_recovered`.
    var type: String {
        switch self.subject {
        case .alert(let alert) where alert.isAboutSchedule: Self.scheduleFailed
        case .alert(let alert): alert.isWarning ? Self.guardrailWarning : alert.kind.rawValue
        case .approval(let approval):
            approval.decision == nil ? Self.approvalRequested : Self.approvalDecided
        case .flag: Self.flagChanged
        case .incident(let incident): incident.eventType
        case .test: "test"
        }
    }

    /// The type, except that the start and the end of an incident have the same topic.
    var topic: String { self.incident?.kind.rawValue ?? self.type }

    var incident: NodeIncident? {
        if case .incident(let incident) = self.subject { incident } else { nil }
    }

    /// `nil` for events of the cluster.
    package var flag: (environment: EnvironmentID, key: String)? {
        switch self.subject {
        case .alert(let alert): (alert.environment, alert.flag.rawValue)
        case .approval(let approval): (approval.environment, approval.flags.first ?? "")
        case .flag(let environment, let key, _): (environment, key)
        case .incident, .test: nil
        }
    }

    var severity: String {
        switch self.subject {
        case .alert(let alert): alert.kind == .emergencyRollback ? "critical" : "warning"
        case .incident(let incident):
            incident.kind == .noLeader || incident.cause == NodeIncident.expired
                ? "critical" : "warning"
        case .approval, .flag, .test: "info"
        }
    }

    /// The id of the drill during which an incident began, or whose flag changed; empty otherwise.
    var drill: String {
        if let incident = self.incident { return incident.drill }
        let organization = self.flag?.environment.organization ?? ""
        return DrillOrganization.isRunning(organization, at: self.time) ? organization : ""
    }
}

extension NodeIncident {
    /// The cause of a resolved incident whose node has left the cluster.
    package static let removed = "removed"
    /// The cause of an incident about a certificate that has expired.
    package static let expired = "expired"
    /// The cause of an incident about a node that cannot reach its `peer`.
    static let brokenLink = "broken_link"

    fileprivate var eventType: String {
        guard self.isResolved else { return self.kind.rawValue }
        guard self.cause != Self.removed else { return "node_removed" }
        return switch self.kind {
        case .nodeUnhealthy: "node_recovered"
        case .certificateExpiring: "certificate_renewed"
        case .noLeader: "leader_elected"
        case .backupFailing: "backup_recovered"
        }
    }
}
