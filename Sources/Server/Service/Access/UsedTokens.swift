package import BanderaClientProtocol
package import FlagStore
package import Flags

/// The tokens that callers have shown since the last write of their uses.
package struct UsedTokens {
    fileprivate static let kind = "token_use"
    /// A use is replicated only if the stored one is older, so that calls cause few writes.
    private static let precisionMilliseconds: Int64 = 600_000
    /// The uses of one organization in one write; the others follow with their next call.
    private static let editsMax = 1_000

    /// The IDs of the tokens, by organization.
    private var tokens: [String: Set<String>] = [:]

    package init() {}

    package mutating func add(_ caller: Caller) {
        guard let token = caller.token else { return }
        self.tokens[caller.authority.organization, default: []].insert(token)
    }

    /// Takes out the uses, and returns a write for each organization with outdated ones.
    package mutating func drain(_ store: FlagStore, now: Timestamp) -> [WriteRequest] {
        defer { self.tokens = [:] }
        guard store.cluster.format >= FormatLevel.events else { return [] }
        return self.tokens.compactMap { organization, ids in
            let edits = ids.compactMap { id -> ResourceEdit? in
                guard let token = store.token(id, of: organization), token.revokedAt == nil else {
                    return nil
                }
                let age = store.lastUse(of: token).map(now.milliseconds(since:)) ?? .max
                // A use from when the cluster's clock was ahead must not stay until that time.
                guard abs(age) >= Self.precisionMilliseconds else { return nil }
                let use = Resource(
                    kind: Self.kind,
                    name: id,
                    member: token.member,
                    unrecorded: .number(Double(now.milliseconds))
                )
                return ResourceEdit(resource: use, isUnconditional: true)
            }
            guard !edits.isEmpty else { return nil }
            let hasNew = edits.contains {
                store.resource(Self.kind, $0.resource.name, of: organization) == nil
            }
            let removals = hasNew ? Self.removals(of: organization, store) : []
            let change = ResourceChange(
                organization: organization,
                edits: Array((removals + edits).prefix(Self.editsMax))
            )
            return WriteRequest(command: .tenancy(TenancyCommand(kind: .changeResources(change))))
        }
    }

    /// Removes the uses of tokens that the store has forgotten, which would reach the limit of resources.
    private static func removals(of organization: String, _ store: FlagStore) -> [ResourceEdit] {
        store.resources(Self.kind, of: organization)
            .filter { store.token($0.name, of: organization) == nil }
            .map { ResourceEdit(resource: $0, isRemoval: true, isUnconditional: true) }
    }
}

extension FlagStore {
    /// `nil` if no use of the token is known.
    func lastUse(of token: AccessToken) -> Timestamp? {
        // An older use is that of a removed token with the same ID.
        guard let use = self.resource(UsedTokens.kind, token.id, of: token.organization),
            use.revision > token.revision || token.revokedAt != nil,
            case .number(let number) = use.unrecorded
        else { return nil }
        return Int64(exactly: number).map(Timestamp.init(milliseconds:))
    }
}
