internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
package import Flags

/// The laws that one command must keep, judged by the values of a crowd.
package struct SwitchLaws {
    /// An override, a target or a rule, as the set of its users.
    private struct Entry {
        /// `user`, `company` or `plan` for a list of IDs; empty for other conditions.
        var attribute = ""
        var ids: [String] = []
        let members: Set<Int>
        var isUnnamedRule = false
    }

    private let crowd: Crowd
    private var before: Flag
    private var after: Flag

    /// Dates and prerequisites are left out: the switch does not decide them.
    package init(from before: Flag, to after: Flag, among crowd: Crowd) {
        (self.crowd, self.before, self.after) = (crowd, before, after)
        for side in [\Self.before, \.after] {
            (self[keyPath: side].start, self[keyPath: side].end) = (nil, nil)
            self[keyPath: side].targeting.prerequisites = []
        }
    }

    /// The first of the laws 1 to 4 that a command has broken.
    ///
    /// - Parameter answer: the sentence that its author was told.
    package func violation(by command: SwitchCommand, answer: String) -> String? {
        guard let named = command.members,
            self.after.givesFeature(variation: self.after.onVariation)
        else { return nil }
        let (had, has) = (self.crowd.holders(of: self.before), self.crowd.holders(of: self.after))
        let (old, new) = (self.crowd.values(of: self.before), self.crowd.values(of: self.after))
        let others =
            command.request.isExclusive ? has : Set(old.indices.filter { old[$0] != new[$0] })
        if let found = self.naming(others.subtracting(named), "law 3: changed outside the group") {
            return found
        }
        if let found = self.violationByStoring { return found }
        guard self.locks(of: self.before) == self.locks(of: self.after) else {
            return "a lock was changed"
        }
        guard command.request.isOn else {
            let kept = has.intersection(named)
            return self.naming(has.subtracting(had), "law 2: gained")
                ?? self.naming(self.unlisted(kept, against: command), "law 4: still has it")
                ?? self.naming(
                    answer.contains("stays on") || answer.contains("always") ? [] : kept,
                    "law 4: stays untold"
                )
        }
        let mayLose = command.request.isExclusive || command.share < .all && answer.contains("was:")
        let spared = self.spared(by: command)
        let exceptions = self.entries(giving: false).filter {
            (!Self.names(command, $0) || $0.members.isSubset(of: spared)) && $0.members != named
        }
        let missed = self.missed(of: named, at: command.share)
        // A lower share takes the flag only from the users above it; a company can be in any plan of the crowd.
        let lost = had.subtracting(has)
        return self.naming(mayLose ? [] : lost, "law 1: lost")
            ?? self.naming(
                command.request.isExclusive || !self.before.isServing
                    ? [] : lost.intersection(missed),
                "law 1: lost within the share"
            )
            ?? self.naming(Self.rest(of: missed, exceptions), "law 4: lacks it")
            ?? self.naming(answer.contains("except") ? [] : missed, "law 4: lacks it untold")
            ?? self.naming(
                self.passing(has.subtracting(had), by: command),
                "law 4: passed an exception"
            ) ?? self.naming(self.undivided(has.subtracting(had), by: command), "weights ignored")
    }

    /// The users of a group's list who have an exception of their own, which a new share for that group leaves.
    func spared(by command: SwitchCommand) -> Set<Int> {
        guard let field = command.field(ofGroupIn: self.before), let named = command.members else {
            return []
        }
        let stops = self.entries(giving: false).filter { $0.attribute == field }
        let spared = named.intersection(stops.flatMap(\.members))
        return spared == named ? [] : spared
    }

    /// The users who got the flag from the first percentage of a group, and not with the variation that the weights give them.
    private func undivided(_ gained: Set<Int>, by command: SwitchCommand) -> Set<Int> {
        guard command.share < .all, self.before.isDivided, self.before.isServing,
            self.before.targeting.rules.allSatisfy(\.isRolloutCondition), !self.hasExceptions
        else { return [] }
        var whole = self.after
        (whole.rollout, whole.audience, whole.targeting.rules) = (.all, Audience(), [])
        let values = [whole, self.after].map(self.crowd.values)
        return gained.filter { values[0][$0] != values[1][$0] }
    }

    private func locks(of flag: Flag) -> [Override] { flag.targeting.overrides.filter(\.isLocked) }

    /// The users without those whom the flag listed as single users or companies, unless a command names these.
    func unlisted(_ users: Set<Int>, against command: SwitchCommand) -> Set<Int> {
        let singles = self.entries(giving: true).filter {
            ["user", "company"].contains($0.attribute) && !Self.names(command, $0)
        }
        return Self.rest(of: users, singles)
    }

    /// Only a person who writes rules can take a share from its group.
    var violationByStoring: String? {
        self.after.hasRearrangedShares && !self.before.hasRearrangedShares
            ? "its groups cannot be read back" : nil
    }

    /// The users of a named company who gained the flag within the exception of another group than a plan.
    private func passing(_ gained: Set<Int>, by command: SwitchCommand) -> Set<Int> {
        guard !command.ids(of: "company").isEmpty, command.share == .all, self.before.isServing
        else { return [] }
        let excepted = self.entries(giving: false).filter {
            $0.isUnnamedRule && !["plan", "company"].contains($0.attribute)
        }.flatMap(\.members)
        return Self.rest(of: gained.intersection(excepted), self.entries(giving: true))
    }

    /// Whether the flag had a list or a rule that is off.
    var hasExceptions: Bool { !self.entries(giving: false).isEmpty }

    /// Law 6, after a release that has reached everybody.
    var violationByRelease: String? {
        guard !self.before.targeting.overrides.contains(where: { $0.level < .plan }) else {
            return nil
        }
        let missed = self.missed(of: Set(self.crowd.users.indices), at: .all)
        return self.naming(Self.rest(of: missed, self.entries(giving: false)), "law 6: lacks it")
    }

    /// A user in the control group of a split takes part in the flag.
    private func missed(of group: Set<Int>, at share: RolloutPercentage) -> Set<Int> {
        var undivided = self.after
        undivided.targeting.weights = []
        return group.intersection(self.crowd.members(below: share, of: self.after))
            .subtracting(self.crowd.holders(of: undivided))
    }

    /// The entries of the flag before the command that give the feature to all their users, or to none.
    private func entries(giving isOn: Bool) -> [Entry] {
        let (flag, targeting) = (self.before, self.before.targeting)
        let overrides = targeting.overrides.filter { $0.level >= .plan }.map {
            Target(variation: $0.variation, attribute: $0.level.rawValue, values: [$0.subject])
        }
        let lists = (overrides + targeting.targets).filter {
            flag.givesFeature(variation: $0.variation) == isOn
        }.flatMap { list in
            list.values.map {
                Entry(
                    attribute: Self.name(of: list.attribute),
                    ids: [$0],
                    members: self.crowd.members(list.attribute, in: [$0])
                )
            }
        }
        let rules = targeting.rules.filter {
            flag.share(of: $0.serve) == (isOn ? .all : .none) && !$0.clauses.isEmpty
                && !$0.id.contains("-rollout")
        }
        return lists
            + rules.map {
                Entry(
                    attribute: $0.clauses.count == 1 ? Self.name(of: $0.clauses[0].attribute) : "",
                    members: self.crowd.members($0.clauses),
                    isUnnamedRule: !$0.isNamed
                )
            }
    }

    private static func name(of attribute: String) -> String {
        ["", Flag.targetingKeyName].contains(attribute) ? "user" : attribute
    }

    private static func names(_ command: SwitchCommand, _ entry: Entry) -> Bool {
        command.ids(of: entry.attribute).contains(where: entry.ids.contains)
    }

    private static func rest(of users: Set<Int>, _ excused: [Entry]) -> Set<Int> {
        excused.reduce(users) { $0.subtracting($1.members) }
    }

    /// The fault with its first user; `nil` without users.
    func naming(_ users: Set<Int>, _ fault: String) -> String? {
        users.min().map {
            let user = self.crowd.users[$0]
            let fields = [user.targetingKey, user.company, user.plan, user.role, user.region]
            return "\(fault): \(fields.joined(separator: " ")) and \(users.count - 1) more"
        }
    }
}
