package import BanderaChecksum
package import Flags
internal import Service

/// Selects the events of a channel.
package struct EventFilter: Hashable, Sendable {
    /// The topics of the group `alerts`.
    static let alertTopics =
        Alert.Kind.allCases.map(\.rawValue) + [
            NotificationEvent.guardrailWarning, NotificationEvent.scheduleFailed,
        ]

    /// The name that selects a group, the kind of its history rows, and its topics.
    private static let groups: [(name: String, rowKind: String, topics: [String])] = [
        ("alerts", ObjectHistoryRow.Kind.alert.rawValue, alertTopics),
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
        guard self.topics.contains(event.topic) else { return false }
        guard let scope, let place = event.flag?.environment else { return true }
        return Self.scopes(of: place).contains(where: scope.contains)
    }

    /// The event of a history row for the channel; that of a change set has only the parts in its scope.
    package func event(of row: ChainedRow, parts: [ChainedRow]) -> NotificationEvent? {
        guard row.link.kind == ChangeSet.kind else {
            return NotificationEvent(row).flatMap { self.matches($0) ? $0 : nil }
        }
        return NotificationEvent(row, parts: parts.filter { self.event(of: $0, parts: []) != nil })
    }

    /// The entries of a scope that select an environment.
    package static func scopes(of environment: EnvironmentID) -> [String] {
        [environment.organization, environment.description, "*/\(environment.environment)"]
    }
}
