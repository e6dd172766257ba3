internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import Flags

/// Commands that are scheduled, and another one before their time: the result must have the edits of all.
struct ScheduleTrial {
    enum Outcome {
        /// A command was refused, alone or after the others.
        case void
        case conflict
        case merged
        case broken(String, [Flag])
    }

    let scheduled: [SwitchCommand]
    let other: SwitchCommand
    /// Whether the other command is scheduled too, for an earlier time.
    let isOtherScheduled: Bool

    var text: String {
        "\(self.scheduled.map(\.text)) for later, and then '\(self.other.text)'"
            + (self.isOtherScheduled ? " for an earlier time" : "")
    }

    func run(in start: SwitchWorld, among crowd: Crowd) -> Outcome {
        var (waiting, alone, inTurn) = (start, start, start)
        var isEdit = true
        let result: Flag?
        do {
            _ = try inTurn.run(self.other.request)
            result = inTurn.flag
            for (index, command) in self.scheduled.enumerated() {
                let before = alone.flag
                guard try waiting.schedule(command.request, hours: Int64(index + 2)) else {
                    continue
                }
                _ = try [alone.run(command.request), inTurn.run(command.request)]
                isEdit = isEdit && command.edits(before, to: alone.flag)
            }
            if self.isOtherScheduled {
                guard try waiting.schedule(self.other.request, hours: 1) else { return .void }
            } else {
                _ = try waiting.run(self.other.request)
            }
        } catch {
            return .void
        }
        guard let base = start.flag, let mine = alone.flag, let theirs = result,
            let sequence = inTurn.flag
        else { return .void }
        let merged: Flag
        do {
            guard let flag = try waiting.scheduledFlag() else { return .conflict }
            merged = flag
        } catch {
            return .broken("a schedule cannot run", [mine, theirs])
        }
        let sets = [base, mine, theirs, sequence, merged].map(crowd.holders)
        let (had, own, given, expected, has) = (sets[0], sets[1], sets[2], sets[3], sets[4])
        // The authors of the schedules did not know a new stop, so it also holds for the users whom they name.
        let stopped = self.other.stoppedUsers
        let known = self.other.listedUsers(in: base, as: false, among: crowd)
        // A list that has become a rule keeps its place behind a scheduled stop.
        let behind =
            base.hasMovedLists
            ? self.scheduled.flatMap(\.stoppedUsers) : []
        // A schedule that names a company which is on already has no edit that could outlast its new share.
        let repeated = self.scheduled.filter { $0.request.isOn && self.other.share < .all }
            .flatMap { $0.listedUsers(in: base, as: true, among: crowd) }
        let lowered = self.other.listedUsers(in: base, as: true, among: crowd).intersection(
            repeated
        )
        // Switches of one ID run in the order of their times, so the end of a pause can be scheduled first.
        let resumed = expected.intersection(
            self.scheduled.filter { self.isOtherScheduled && $0.request.isOn }.flatMap {
                $0.users(alsoNamedBy: self.other, among: crowd)
            }
        )
        let gained = own.union(given).subtracting(had)
        let least = own.intersection(given).union(gained).intersection(expected)
            .subtracting(stopped.union(behind).union(lowered.subtracting(gained)))
        let unlisted = SwitchLaws(from: theirs, to: theirs, among: crowd).unlisted(
            self.other.edits(base, to: theirs) ? stopped.subtracting(given.union(known)) : [],
            against: self.other
        )
        // Users who were named while a stop waited keep the flag.
        let named = self.other.namedUsers.intersection(given)
        // Two groups have both their shares in either order, unless a wider one has replaced one of them.
        var last = alone
        let isApart =
            self.scheduled.allSatisfy { $0.addsGroup(besides: self.other) }
            && self.other.request.isOn
        let added =
            isApart && (try? last.run(self.other.request)) != nil
            ? last.flag.map(crowd.holders) : nil
        let most = expected.union(isEdit ? own.intersection(given) : given).union(named)
            .union(added?.intersection(given) ?? [])
            .subtracting(unlisted).union(resumed)
        let laws = SwitchLaws(from: base, to: merged, among: crowd)
        let fault =
            laws.naming(least.subtracting(has), "an edit is lost for")
            ?? laws.naming(has.subtracting(most), "a stop is lost for") ?? laws.violationByStoring
        return fault.map { .broken($0, [mine, theirs, merged]) } ?? .merged
    }
}

extension SwitchCommand {
    fileprivate var stoppedUsers: Set<Int> { self.request.isOn ? [] : self.members ?? [] }

    fileprivate var namedUsers: Set<Int> {
        self.request.isOn && !self.request.users.isEmpty ? self.members ?? [] : []
    }

    /// The users of the IDs that it names, and that a flag's targets have turned on or off.
    fileprivate func listedUsers(in flag: Flag, as isOn: Bool, among crowd: Crowd) -> Set<Int> {
        let lists = flag.targeting.targets.filter {
            flag.givesFeature(variation: $0.variation) == isOn
        }
        return Set(
            lists.flatMap { list in
                let named = self.ids(of: list.level?.rawValue ?? "").filter(list.values.contains)
                return named.isEmpty ? [] : crowd.members(list.attribute, in: named)
            }
        )
    }

    /// The users of the IDs that both it and another command name.
    fileprivate func users(alsoNamedBy other: SwitchCommand, among crowd: Crowd) -> Set<Int> {
        Set(
            [("user", ""), ("company", "company")].flatMap { level, attribute in
                let both = self.ids(of: level).filter(other.ids(of: level).contains)
                return both.isEmpty ? [] : crowd.members(attribute, in: both)
            }
        )
    }

    fileprivate func addsGroup(besides other: SwitchCommand) -> Bool {
        self.request.isOn && !self.request.isExclusive && self.members != other.members
    }

    /// Whether all that it asks for shows in its change of a flag, which is all that a merge can know.
    fileprivate func edits(_ before: Flag?, to after: Flag?) -> Bool {
        guard let before, let after, !self.request.isExclusive else { return false }
        guard !self.request.isOn else { return before != after }
        let exceptions = [before, after].map {
            Set($0.recipientRows.filter(\.isException).map(\.group.condition.key))
        }
        return !exceptions[1].isSubset(of: exceptions[0])
    }
}
