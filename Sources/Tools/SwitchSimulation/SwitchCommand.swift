internal import Advice
package import BanderaClientProtocol
internal import BanderaReleases
internal import Flags

/// A request to the switch, with its meaning for a population.
package struct SwitchCommand {
    package let request: SwitchFlagRequest
    /// The positions of the users whom it names; `nil` if it is about the flag as a whole.
    let members: Set<Int>?
    private let clauses: [Clause]

    package init(_ request: SwitchFlagRequest, among crowd: Crowd) {
        self.request = request
        let lists = Audience(
            plans: request.plans,
            roles: request.roles,
            companies: request.companies,
            regions: request.regions
        )
        let clauses = lists.clauses + ((try? [Clause](text: request.condition)) ?? [])
        self.clauses = clauses
        if !request.users.isEmpty {
            // With listed users, a percentage is that of the rollout.
            self.members = request.rollout == nil ? crowd.members("", in: request.users) : nil
        } else {
            self.members = clauses.isEmpty && !request.isForEverybody ? nil : crowd.members(clauses)
        }
    }

    var share: RolloutPercentage { self.request.rollout ?? .all }

    /// The values of a field that it names, if it names nothing else.
    func ids(of attribute: String) -> [String] {
        let lists = self.lists
        return lists.count == 1 && lists[0].name == attribute ? lists[0].values : []
    }

    /// Whether it turns on users, or companies, who go before the group of another command.
    func goesBefore(_ other: SwitchCommand) -> Bool {
        guard self.request.isOn, self.share == .all else { return false }
        return !self.ids(of: "user").isEmpty && other.ids(of: "user").isEmpty
            || !self.ids(of: "company").isEmpty && !other.ids(of: "plan").isEmpty
    }

    /// Whether its group becomes a part of another one that the flag's weights divide already, and keeps no share of its own.
    func isWithinWeights(of flag: Flag) -> Bool {
        let (main, own) = (FlagGroups(flag).groups[0], UserGroup(self.clauses, at: self.share))
        return !flag.targeting.weights.isEmpty && !self.clauses.isEmpty
            && (main.covers(own) || main.joined(with: own) != nil)
            && !main.condition.isSame(as: self.clauses)
    }

    /// The field of which it lists several values, if these are a group of the flag already.
    func field(ofGroupIn flag: Flag) -> String? {
        let groups = FlagGroups(flag)
        let rules = groups.ownRules.map {
            UserGroup(flag.audience.clauses + $0.clauses, at: flag.share(of: $0.serve))
        }
        guard self.request.isOn, !self.request.isExclusive, let field = self.clauses.listedField,
            self.clauses[0].values.count > 1,
            (groups.groups + rules).contains(where: {
                $0.share > .none && $0.condition.isSame(as: self.clauses)
            })
        else { return nil }
        return field
    }

    private var lists: [(name: String, values: [String])] {
        let request = self.request
        return [
            ("user", request.users), ("company", request.companies), ("plan", request.plans),
            ("role", request.roles), ("region", request.regions),
            ("if", request.condition.isEmpty ? [] : ["'\(request.condition)'"]),
        ].filter { !$0.1.isEmpty }
    }

    /// As a person would type it.
    var text: String {
        var words = [self.request.isOn ? "on" : "off"]
        words += self.request.rollout.map { ["\($0)%"] } ?? []
        words += self.lists.map { "--\($0.name) \($0.values.joined(separator: ","))" }
        if self.request.isForEverybody { words.append("--everybody") }
        if self.request.isExclusive { words.append("--only") }
        return words.joined(separator: " ")
    }
}
