package import BanderaChecksum
package import FlagStore
package import Flags
internal import Service

/// Selects the events of a channel.
package struct EventFilter: Hashable, Sendable {
    /// The topics of the group `alerts`.
    static let alertTopics =
        Alert.Kind.allCases.map(\.rawValue) + [
            NotificationEvent.guardrailWarning, NotificationEvent.scheduleFailed,
        ]

    /// The topics of the group `approvals`.
    static let approvalTopics = [
        NotificationEvent.approvalRequested, NotificationEvent.approvalDecided,
    ]

    /// The name that selects a group, the kind of its history rows, and its topics.
    private static let groups: [(name: String, rowKind: String, topics: [String])] = [
        ("alerts", ObjectHistoryRow.Kind.alert.rawValue, alertTopics),
        ("approvals", ObjectHistoryRow.Kind.proposal.rawValue, approvalTopics),
        ("approvals", ObjectHistoryRow.Kind.release.rawValue, approvalTopics),
        (
            "incidents", ObjectHistoryRow.Kind.incident.rawValue,
            NodeIncident.Kind.allCases.map(\.rawValue)
        ),
        (NotificationEvent.flagChanged, "flag", [NotificationEvent.flagChanged]),
        (NotificationEvent.flagChanged, "segment", [NotificationEvent.flagChanged]),
        (NotificationEvent.flagChanged, ChangeSet.kind, [NotificationEvent.flagChanged]),
    ]

    private var topics: Set<String> = []
    /// `nil` selects all environments.
    package let scope: Set<String>?

    /// Selects every event that a channel of any organization can get.
    package static let ofTenants = EventFilter(topics: TenantChannel.events, scope: nil)

    init(topics: [String], scope: [String]?) {
        self.topics = Set(topics)
        self.scope = scope.map(Set.init)
    }

    /// A channel with a scope can belong to a tenant, so it gets incidents only if it lists them.
    init(events: [String]?, scope: [String]?) throws(FlagsError) {
        guard events != [], scope != [] else {
            throw .setting("events and scope must not be empty lists")
        }
        self.scope = scope.map(Set.init)
        for entry in scope ?? [] {
            let example =
                entry.hasPrefix("*/")
                ? "any\(entry.dropFirst())" : entry.contains("/") ? entry : "\(entry)/any"
            guard (try? EnvironmentID(parsing: example)) != nil else {
                throw .setting(
                    "the scope \(Value.string(entry).json) is not like acme, acme/production or */production"
                )
            }
        }
        let known = Set(Self.groups.flatMap { [$0.name] + $0.topics })
        for name in events ?? (scope == nil ? ["alerts", "incidents"] : ["alerts"]) {
            guard known.contains(name) else {
                throw .setting(
                    "unknown event \(Value.string(name).json); expected one of: "
                        + known.sorted().joined(separator: ", ")
                )
            }
            self.topics.formUnion(Self.groups.first { $0.name == name }?.topics ?? [name])
        }
    }

    /// The kinds of history rows that can match.
    package var rowKinds: [String] {
        Self.groups.filter { !self.topics.isDisjoint(with: $0.topics) }.map(\.rowKind)
    }

    /// Whether the channel gets the event.
    package func matches(_ event: NotificationEvent) -> Bool {
        self.topics.contains(event.topic)
            && (event.flag.map { self.selects($0.environment) } ?? true)
    }

    /// The event of a history row for the channel; that of a change set has only the parts in its scope.
    package func event(
        of row: ChainedRow,
        parts: [ChainedRow],
        in store: FlagStore
    ) -> NotificationEvent? {
        guard self.rowKinds.contains(row.link.kind) else { return nil }
        let event: NotificationEvent? =
            switch row.link.kind {
            case ChangeSet.kind:
                NotificationEvent(
                    row,
                    parts: parts.filter { NotificationEvent($0).map(self.matches) ?? false }
                )
            case ObjectHistoryRow.Kind.proposal.rawValue:
                ReportedApproval(proposal: row.link, in: store, selects: self.selects).map {
                    NotificationEvent(row, .approval($0))
                }
            case ObjectHistoryRow.Kind.release.rawValue:
                ReportedApproval(release: row.link).map { NotificationEvent(row, .approval($0)) }
            default: NotificationEvent(row)
            }
        return event.flatMap { self.matches($0) ? $0 : nil }
    }

    private func selects(_ place: EnvironmentID) -> Bool {
        self.scope.map { Self.scopes(of: place).contains(where: $0.contains) } ?? true
    }

    /// The entries of a scope that select an environment.
    package static func scopes(of environment: EnvironmentID) -> [String] {
        [environment.organization, environment.description, "*/\(environment.environment)"]
    }
}
