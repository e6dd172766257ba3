package import BanderaClientProtocol
package import FlagStore
package import Flags

/// The tokens that callers have shown since the last write of their uses.
package struct UsedTokens {
    fileprivate static let kind = "token_use"
    /// A use is replicated only if the stored one is older, so that calls cause few writes.
    private static let precisionMilliseconds: Int64 = 600_000
    /// The uses of one organization in one write.
    private static let editsMax = 1_000
    /// The writes at one time: the uses of all organizations can become outdated together.
    package static let writesMax = 128

    /// The IDs of the tokens, by organization.
    private var tokens: [String: Set<String>] = [:]

    package init() {}

    package mutating func add(_ caller: Caller) {
        guard let token = caller.token else { return }
        self.tokens[caller.authority.organization, default: []].insert(token)
    }

    /// Notes the tokens that a relay has seen.
    package mutating func add(_ ids: [String], of organization: String, in store: FlagStore) {
        for id in ids where store.token(id, of: organization)?.role.isHuman == false {
            self.tokens[organization, default: []].insert(id)
        }
    }

    /// Takes out the uses, and returns a write for each organization with outdated ones.
    ///
    /// Uses beyond the limits stay for the next time.
    package mutating func drain(_ store: FlagStore, now: Timestamp) -> [WriteRequest] {
        let shown = self.tokens
        self.tokens = [:]
        guard store.cluster.format >= FormatLevel.events else { return [] }
        var writes: [WriteRequest] = []
        for (organization, ids) in shown {
            guard writes.count < Self.writesMax else {
                self.tokens[organization] = ids
                continue
            }
            let outdated = ids.compactMap { store.token($0, of: organization) }.filter { token in
                let age = store.lastUse(of: token).map(now.milliseconds(since:)) ?? .max
                return token.revokedAt == nil && age.magnitude >= Self.precisionMilliseconds
            }
            guard !outdated.isEmpty else { continue }
            if outdated.count > Self.editsMax {
                self.tokens[organization] = Set(outdated.dropFirst(Self.editsMax).map(\.id))
            }
            let edits = Self.edits(of: outdated.prefix(Self.editsMax), in: organization, store, now)
            writes.append(WriteRequest(ResourceChange(organization: organization, edits: edits)))
        }
        return writes
    }

    /// The edits that record uses; a first use also removes those of tokens that the cluster has forgotten.
    private static func edits(
        of tokens: ArraySlice<AccessToken>,
        in organization: String,
        _ store: FlagStore,
        _ now: Timestamp
    ) -> [ResourceEdit] {
        let uses = tokens.map { token in
            let use = Resource(
                kind: Self.kind,
                name: token.id,
                member: token.member,
                unrecorded: .number(Double(now.milliseconds))
            )
            return ResourceEdit(resource: use, isUnconditional: true)
        }
        guard tokens.contains(where: { store.resource(Self.kind, $0.id, of: organization) == nil })
        else { return uses }
        let forgotten = store.resources(Self.kind, of: organization).filter {
            store.token($0.name, of: organization) == nil
        }
        return forgotten.prefix(Self.editsMax).map {
            ResourceEdit(resource: $0, isRemoval: true, isUnconditional: true)
        } + uses
    }
}

extension FlagStore {
    /// `nil` if no use of the token is known.
    package func lastUse(of token: AccessToken) -> Timestamp? {
        // An older use is that of a removed token with the same ID.
        guard let use = self.resource(UsedTokens.kind, token.id, of: token.organization),
            use.revision > token.revision || token.revokedAt != nil,
            case .number(let number) = use.unrecorded
        else { return nil }
        return Int64(exactly: number).map(Timestamp.init(milliseconds:))
    }
}
