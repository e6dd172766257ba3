internal import BanderaClientProtocol
internal import Flags

/// The meaning of a flag that only the switch has edited, as plain sets of users.
struct SetModel {
    private var shares: [Set<Int>: RolloutPercentage] = [:]
    /// For each exception, whether it is that of a plan.
    private var exceptions: [Set<Int>: Bool] = [:]
    /// Whether each user's ID, or company, was turned on or off.
    private var listed: [String: [Int: Bool]] = [:]
    /// Groups that a wider one has covered; the switch may forget them.
    private var covered: Set<Set<Int>> = []

    /// - Parameter spared: the members whose exception stays.
    mutating func apply(
        _ command: SwitchCommand,
        to members: Set<Int>,
        spared: Set<Int>,
        among crowd: Crowd
    ) {
        let (isOn, share) = (command.request.isOn, command.share)
        if command.request.isExclusive {
            (self.shares, self.listed) = ([:], self.listed.mapValues { $0.filter { !$0.value } })
        }
        for attribute in ["user", "company"] where !command.ids(of: attribute).isEmpty {
            // Together with others, a named company is in another group.
            let isOther = share < .all && members.contains { self.listed[attribute]?[$0] != true }
            for user in members.subtracting(spared)
            where !isOther || self.listed[attribute]?[user] != true {
                self.listed[attribute, default: [:]][user] = share == .all ? isOn : nil
            }
            if share == .all { return }
        }
        let parts = Self.parts(of: command, among: crowd)
        guard isOn else {
            self.covered.insert(members)
            for part in parts.isEmpty ? [members] : parts {
                self.exceptions[part] = !command.ids(of: "plan").isEmpty
            }
            return
        }
        for part in parts + [members] where !part.isSubset(of: spared) {
            self.exceptions[part] = nil
        }
        self.covered.formUnion(self.shares.filter { $0.isSubset(of: members) && $1 <= share }.keys)
        self.covered.remove(members)
        self.shares[members] = share
    }

    /// Whether the command is a percentage of users who are in an exception, which can turn it into nobody or into more.
    func mayRefuse(_ command: SwitchCommand) -> Bool {
        guard command.share < .all, let members = command.members else { return false }
        let stopped = self.listed["company", default: [:]].filter { !$0.value }.keys
        return !members.isDisjoint(with: Set(self.exceptions.keys.joined()).union(stopped))
    }

    mutating func removeException(
        of command: SwitchCommand,
        for members: Set<Int>,
        among crowd: Crowd
    ) {
        for attribute in ["user", "company"] where !command.ids(of: attribute).isEmpty {
            for user in members { self.listed[attribute]?[user] = nil }
        }
        for part in Self.parts(of: command, among: crowd) + [members] {
            self.exceptions[part] = nil
        }
    }

    /// An exception for several plans, roles or regions is one for each.
    private static func parts(of command: SwitchCommand, among crowd: Crowd) -> [Set<Int>] {
        ["plan", "role", "region"].flatMap { field in
            command.ids(of: field).map { crowd.members(field, in: [$0]) }
        }
    }

    /// The users for whom a flag differs from the model.
    func differences(from flag: Flag, among crowd: Crowd) -> Set<Int> {
        let has = crowd.holders(of: flag)
        var (certain, possible): (Set<Int>, Set<Int>) = ([], [])
        for (members, share) in self.shares {
            let inside = members.intersection(crowd.members(below: share, of: flag))
            possible.formUnion(inside)
            if !self.covered.contains(members) { certain.formUnion(inside) }
        }
        let excepted = Set(self.exceptions.keys.joined())
        let exceptedInCompanies = Set(self.exceptions.filter { !$0.value }.keys.joined())
        return Set(crowd.users.indices).filter { user in
            let hasIt = has.contains(user)
            if let isOn = self.listed["user"]?[user] { return hasIt != isOn }
            if let isOn = self.listed["company"]?[user] {
                // A company goes only before the exception of its plan.
                return hasIt != (isOn && !exceptedInCompanies.contains(user))
            }
            guard !excepted.contains(user) else { return hasIt }
            return hasIt ? !possible.contains(user) : certain.contains(user)
        }
    }
}
