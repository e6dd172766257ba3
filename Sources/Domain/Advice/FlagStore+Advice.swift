internal import FlagStore
package import Flags

extension FlagStore {
    /// Members who are named to somebody who lacks a right.
    private static let helpersMax = 3

    /// Adds advice to a refusal for lack of a right: the role that it takes, and who has that role.
    ///
    /// Adds nothing if the role is not the problem. Names nobody to programs or other organizations.
    ///
    /// - Parameter command: the refused one, which its author may be able to propose.
    package func advising(
        _ refusal: Phrase,
        on question: AccessQuestion,
        to authority: Authority,
        refusing command: Command? = nil
    ) -> Phrase {
        guard authority.isInScope(question.action) else {
            // A session is only a means to a change.
            let action = question.action == .openSession ? .prepare : question.action
            let scope = TokenScope.allCases.first { $0.permits(action) }
            return scope.map { .requiresScope(refusal, $0.rawValue) } ?? .requiresNoScope(refusal)
        }
        let own = authority.role(in: question.environment)
        guard !own.permits(question.action) else { return refusal }
        if own == .clientSDK, question.action == .watchRules { return .requiresContext(refusal) }
        let needed = question.action.leastRole
        guard needed != .superAdmin else { return .requiresOperatorRole(refusal, needed.rawValue) }
        guard own.isHuman, question.organization == authority.organization,
            self.organization(question.organization) != nil
        else { return .requiresRole(refusal, needed.rawValue) }
        let names = self.members(who: question).joined(separator: ", ")
        guard !names.isEmpty else { return .requiresVacantRole(refusal, needed.rawValue) }
        let advice = Phrase.requiresRoleAsk(refusal, needed.rawValue, names)
        let place = EnvironmentID(
            organization: question.organization,
            environment: question.environment
        )
        return command.map { ChangePart($0).isAllowed } == true
            && self.invitesProposal(question.action, by: authority, in: place)
            ? .developersPropose(advice) : advice
    }

    /// Whether an environment requires approvals, and the caller may propose changes there that need a permission.
    package func invitesProposal(
        _ action: AccessAction,
        by authority: Authority,
        in place: EnvironmentID
    ) -> Bool {
        self.approvals(of: place) > 0 && self.proposing(as: authority).permits(action, in: place)
    }

    /// The names of a few members who have a right, sorted.
    package func members(who question: AccessQuestion) -> [String] {
        guard let members = self.directory(of: question.organization)?.members.values else {
            return []
        }
        var names: [String] = []
        for member in members where names.count < Self.helpersMax {
            if member.authority.role(in: question.environment).permits(question.action) {
                names.append(member.name)
            }
        }
        return names.sorted()
    }
}

extension Phrase {
    fileprivate static let developersPropose = Phrase(
        en: "{0}; a developer can propose changes (--propose)",
        es: "{0}; un desarrollador puede proponer cambios (--propose)"
    )
}
