package import Flags
internal import HashTreeCollections

extension FlagStore {
    /// Members who are named to somebody who lacks a right.
    private static let helpersMax = 3

    /// What somebody can do who was refused for lack of a right: which role it takes, and who has that.
    ///
    /// Empty when it is not the role that is missing. Names nobody to programs, nor to other organizations.
    package func advice(on question: AccessQuestion, to authority: Authority) -> String {
        guard authority.isInScope(question.action) else {
            let scope = TokenScope.allCases.first { $0.permits(question.action) }
            return "; this requires "
                + (scope.map { "the scope \($0.rawValue)" } ?? "a token without scopes")
        }
        let own = authority.role(in: question.environment)
        guard !own.permits(question.action) else { return "" }
        if own == .clientSDK, question.action == .watchRules {
            return "; a client SDK evaluates for one user: set the context of the client"
        }
        let needed = question.action.leastRole
        let words = "; this requires the role \(needed.rawValue)"
        guard needed != .superAdmin else {
            return words + ", which the operators of the cluster have"
        }
        guard own.isHuman, question.organization == authority.organization,
            self.tenants[question.organization] != nil
        else { return words }
        let names = self.members(who: question).joined(separator: ", ")
        return words + (names.isEmpty ? ", which no member has" : ": ask \(names)")
    }

    /// The names of a few members who have a right, sorted.
    package func members(who question: AccessQuestion) -> [String] {
        guard let members = self.tenants[question.organization]?.members else { return [] }
        var names: [String] = []
        for member in members.values where names.count < Self.helpersMax {
            if member.authority.role(in: question.environment).permits(question.action) {
                names.append(member.name)
            }
        }
        return names.sorted()
    }
}
