internal import Flags
internal import VirtualCluster

/// The people and tokens, and their rights as the manual states them.
///
/// It follows the calls that succeeded, and shares no code with the checks of the product.
struct Roster {
    struct Token {
        let secret: String
        let role: Role
        var member = ""
        var scope = ""
        /// The person who has seen its secret first.
        var creator = ""
        /// The people who can have created it: they have seen the secret of the token that did.
        var insiders: Set<String> = []
    }

    enum Right { case prepare, release, override, lock }

    static let operatorID = "operator"

    /// By name in lower case: an address is one person in any letter case.
    private(set) var members: [String: Role] = [:]
    /// By ID, also those that have ended.
    private(set) var tokens = [
        Self.operatorID: Token(
            secret: VirtualCluster.operatorToken,
            role: .superAdmin,
            creator: Self.operatorID
        )
    ]
    private(set) var revoked: Set<String> = []

    /// The IDs of the tokens that work, sorted.
    var valid: [String] { self.tokens.keys.filter { self.role(of: $0) != nil }.sorted() }

    func role(of id: String) -> Role? {
        guard let token = self.tokens[id], !self.revoked.contains(id) else { return nil }
        guard !token.member.isEmpty else { return token.role }
        return self.members[token.member].map { $0.rank > token.role.rank ? $0 : token.role }
    }

    func person(_ id: String) -> String {
        self.tokens[id].map { $0.member.isEmpty ? $0.creator : $0.member } ?? ""
    }

    /// Tokens with a scope are limited to production.
    func may(_ id: String, _ right: Right, in environment: String) -> Bool {
        guard let role = self.role(of: id), let scope = self.tokens[id]?.scope else { return false }
        guard scope.isEmpty else {
            return environment == "production"
                && (right == .prepare || right == .release && scope == "release")
        }
        let least: Role =
            right == .prepare ? .developer : right == .lock ? .organizationAdmin : .releaseManager
        return role.rank <= least.rank
    }

    /// Whether the author of a call may change served values; a developer may through a proposal.
    func mayRelease(by call: Call, in environment: String) -> Bool {
        let proposes = call.isProposal && self.tokens[call.token]?.scope == ""
        return self.may(call.token, proposes ? .prepare : .release, in: environment)
    }

    /// The number of other people among the holders of tokens who may approve now.
    func approvals(_ ids: [String], of author: String, in environment: String) -> Int {
        Set(ids.filter { self.may($0, .release, in: environment) }.map(self.person)).subtracting([
            self.person(author)
        ]).count
    }

    /// Follows a call that succeeded.
    mutating func note(_ call: Call, _ answer: Answer) {
        let name = call.name.lowercased()
        switch call.operation {
        case .putMember: self.members[name] = Role(rawValue: call.body["role"].text)
        case .removeMember:
            self.members[name] = nil
            for (id, token) in self.tokens {
                let isWayBack =
                    token.creator == name && token.role == .organizationAdmin && id != call.token
                if token.member == name || isWayBack { self.revoked.insert(id) }
            }
        case .erasePerson:
            // Nothing links a later member of this name to these tokens.
            for (id, token) in self.tokens where token.creator == call.body["name"].text {
                self.tokens[id]?.creator = "erased-\(answer.body["revision"].text)"
            }
            for id in self.tokens.keys { self.tokens[id]?.insiders.remove(call.body["name"].text) }
        case .revokeToken: self.revoked.insert(call.name)
        case .createToken:
            self.tokens[call.body["id"].text] = Token(
                secret: answer.body["secret"].text,
                role: Role(rawValue: call.body["role"].text) ?? .releaseManager,
                member: call.body["member"].text.lowercased(),
                scope: call.body["scopes"].items.first?.text ?? "",
                creator: self.person(call.token),
                insiders: self.tokens[call.token].map { $0.insiders.union([$0.creator]) } ?? []
            )
        default: break
        }
    }
}
