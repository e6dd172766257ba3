/// The identity behind a change or a call; the log and the history store its `name`.
package enum ActorID: Hashable, Sendable {
    /// A person of an organization, whichever of their credentials they use.
    case member(organization: String, name: String)
    /// A token that is no member's; those of the platform have an empty organization.
    case token(organization: String, id: String)
    /// An application with a client certificate.
    case sdk(organization: String, environment: String)
    case `operator`(String)
    case node(UInt64)
    case relay(String)
    /// The leader, when it runs schedules and releases.
    case system
    /// Any other name, such as `anonymous`.
    case unknown(String)

    /// Parses a stored name.
    package init(_ name: String) {
        let parts = name.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
        self =
            switch (parts[0], parts.count) {
            case ("member", 3): .member(organization: parts[1], name: parts[2])
            case ("token", 3): .token(organization: parts[1], id: parts[2])
            case ("sdk", 3): .sdk(organization: parts[1], environment: parts[2])
            case ("operator", 2): .operator(parts[1])
            case ("node", 2): UInt64(parts[1]).map(Self.node) ?? .unknown(name)
            case ("relay", 2): .relay(parts[1])
            case ("system", 1): .system
            default: .unknown(name)
            }
    }

    /// Whether a stored name is that of a member; cheaper than parsing it.
    package static func isMember(_ name: String) -> Bool { name.hasPrefix("member/") }

    /// The stored form, such as `member/acme/ana`.
    package var name: String {
        switch self {
        case .member(let organization, let name): "member/\(organization)/\(name)"
        case .token(let organization, let id): "token/\(organization)/\(id)"
        case .sdk(let organization, let environment): "sdk/\(organization)/\(environment)"
        case .operator(let name): "operator/\(name)"
        case .node(let id): "node/\(id)"
        case .relay(let name): "relay/\(name)"
        case .system: "system"
        case .unknown(let name): name
        }
    }

    /// The name without its kind and organization.
    package var shortName: String { String(self.name.split(separator: "/").last ?? "") }

    /// Empty for actors of the platform.
    package var organization: String {
        switch self {
        case .member(let organization, _), .token(let organization, _), .sdk(let organization, _):
            organization
        case .operator, .node, .relay, .system, .unknown: ""
        }
    }
}

extension Principal {
    /// Whether the cluster acted by itself.
    package var isCluster: Bool {
        switch ActorID(self.actor) {
        case .node, .system: true
        default: false
        }
    }
}
