internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Flags

/// One seeded sequence of commands to the switch, checked against its laws.
package struct SwitchRun {
    private static let length = 5

    /// The steps with their answers.
    package private(set) var script: [String] = []
    /// The first law that was broken.
    package private(set) var violation: String?
    package private(set) var commands = 0
    /// The messages of the commands that were refused.
    package private(set) var refusals: [String] = []
    /// Whether its schedules outlasted another command; `nil` if it had none.
    package private(set) var keptSchedules: Bool?
    private var world: SwitchWorld
    private var choices: SwitchChoices
    /// `nil` if more than the switch edits the flag.
    private var model: SetModel?

    /// Runs a seed on a copy of a world without a flag.
    package init(seed: UInt64, in world: SwitchWorld) throws {
        (self.world, self.choices) = (world, SwitchChoices(seed: seed))
        if self.choices.chance(35) { self.model = SetModel() }
        let flag = try self.choices.flag(isNew: self.model != nil)
        try self.world.apply([.createFlag(SwitchWorld.place, flag)])
        self.note(self.world.flag)
        guard let crowd = self.world.crowd else { return }
        while self.commands < Self.length, self.violation == nil, let flag = self.world.flag {
            if self.model == nil, self.choices.chance(25) {
                self.violation = try self.edit(flag, among: crowd)
            } else if self.model == nil,
                flag.release != nil ? self.choices.chance(60) : self.choices.chance(10)
            {
                self.violation = try self.release(flag, among: crowd)
            } else {
                self.violation = try self.turn(flag, among: crowd)
            }
        }
        self.note(self.world.flag)
        if self.model != nil, self.violation == nil {
            self.violation = try self.checkLaunch(of: flag, among: crowd)
        }
        if self.violation == nil { self.violation = self.checkSchedules(among: crowd) }
    }

    /// Schedules one or two commands, and gives another before their time.
    private mutating func checkSchedules(among crowd: Crowd) -> String? {
        let commands = (0..<(self.choices.chance(30) ? 3 : 2)).map { _ in
            SwitchCommand(self.choices.request(isOn: self.choices.chance(60)), among: crowd)
        }
        let trial = ScheduleTrial(
            scheduled: Array(commands.dropFirst()),
            other: commands[0],
            isOtherScheduled: self.choices.chance(30)
        )
        switch trial.run(in: self.world, among: crowd) {
        case .void: break
        case .conflict:
            self.keptSchedules = false
            self.script.append("\(trial.text)  # conflict")
        case .merged: self.keptSchedules = true
        case .broken(let fault, let flags):
            for flag in flags { self.note(flag) }
            return "\(trial.text): \(fault)"
        }
        return nil
    }

    /// Promotes a flag that staging has turned on for everybody, which gives it to nobody here.
    private func checkLaunch(of new: FlagDefinition, among crowd: Crowd) throws -> String? {
        var launched = new
        launched.turnOn()
        var world = self.world
        try world.stage(launched)
        try world.promote()
        guard let before = self.world.flag, let after = world.flag else { return nil }
        return SwitchLaws(from: before, to: after, among: crowd).naming(
            crowd.holders(of: after).subtracting(crowd.holders(of: before)),
            "a promotion of the flag for everybody gave it to"
        )
    }

    /// Changes the flag beside the switch.
    private mutating func edit(_ before: Flag, among crowd: Crowd) throws -> String? {
        let (command, text) = try self.choices.edit(of: before)
        guard (try? self.world.apply([command])) != nil, let after = self.world.flag else {
            return nil
        }
        self.script.append(text)
        if case .updateFlag(_, _, let patch) = command, patch.rules != nil { return nil }
        return SwitchLaws(from: before, to: after, among: crowd).violationByStoring
    }

    private mutating func turn(_ before: Flag, among crowd: Crowd) throws -> String? {
        let command = SwitchCommand(
            self.choices.request(isOn: self.choices.chance(68)),
            among: crowd
        )
        let (start, answer): (SwitchWorld, String)
        self.commands += 1
        do {
            start = self.world
            answer = try self.world.run(command.request)
        } catch {
            let message = (error as? Status)?.message ?? "\(error)"
            self.refusals.append(message)
            self.script.append("\(command.text)  # \(message)")
            return self.model?.mayRefuse(command) != false
                ? nil : "a command was refused without an obstacle"
        }
        self.script.append("\(command.text)  # \(answer)")
        guard let after = self.world.flag, let members = command.members else { return nil }
        let laws = SwitchLaws(from: before, to: after, among: crowd)
        self.model?.apply(command, to: members, spared: laws.spared(by: command), among: crowd)
        if let broken = laws.violation(by: command, answer: answer)
            ?? laws.naming(
                self.model?.differences(from: after, among: crowd) ?? [],
                "differs from the sets"
            )
        {
            return broken
        }
        var again = self.world
        guard (try? again.run(command.request)) != nil, again.flag?.revision == after.revision
        else {
            for flag in [before, after, again.flag] { self.note(flag) }
            return "law 5: the repetition was refused, or changed the flag"
        }
        // Weights are rare, and give the order more ways to matter.
        for _ in 0..<4 where command.request.isOn && before.isDivided {
            if let broken = self.checkOrder(of: command, from: start, among: crowd) {
                return broken
            }
        }
        if let broken = self.world.checkHiddenRows(under: command, from: start, among: crowd) {
            return broken
        }
        guard self.choices.chance(30) else {
            return command.request.isOn ? nil : self.checkRemoval(of: command, among: crowd)
        }
        return command.request.isOn
            ? self.checkOrder(of: command, from: start, among: crowd)
            : try self.checkPromotion(from: start, over: command, among: crowd)
    }

    /// Removes the last exception: only its users change, and in a flag of the switch they get what the sets say.
    private func checkRemoval(of exception: SwitchCommand, among crowd: Crowd) -> String? {
        var request = exception.request
        request.removesException = true
        var world = self.world
        guard (try? world.run(request)) != nil, let before = self.world.flag,
            let after = world.flag,
            let members = exception.members
        else {
            // An override that was off already has no exception to remove.
            return self.script.contains { $0.hasPrefix("override") }
                ? nil : "the removal of the exception was refused"
        }
        var model = self.model
        model?.removeException(of: exception, for: members, among: crowd)
        let had = crowd.holders(of: before)
        let moved = had.symmetricDifference(crowd.holders(of: after))
        _ = try? world.run(request)
        let laws = SwitchLaws(from: before, to: after, among: crowd)
        return laws.naming(
            moved.subtracting(members.subtracting(had)).union(
                model?.differences(from: after, among: crowd) ?? []
            ),
            "wrong after the removal of the exception"
        ) ?? laws.violationByStoring
            ?? (world.flag == after ? nil : "a repeated removal changed the flag")
    }

    /// Promotes the flag from before an exception, which changes nobody; after more commands there, the exceptions of both hold.
    private mutating func checkPromotion(
        from start: SwitchWorld,
        over exception: SwitchCommand,
        among crowd: Crowd
    ) throws -> String? {
        var staging = start
        var staged: [SwitchCommand] = []
        while staged.count < 3, self.choices.chance(55) {
            let request = self.choices.request(isOn: self.choices.chance(68))
            guard (try? staging.run(request)) != nil else { continue }
            staged.append(SwitchCommand(request, among: crowd))
        }
        var world = self.world
        guard let source = staging.flag, let present = world.flag else { return nil }
        try world.stage(source.definition)
        try world.promote()
        guard let promoted = world.flag else { return nil }
        let (had, has) = (crowd.holders(of: present), crowd.holders(of: promoted))
        var moved = had.symmetricDifference(has)
        if !staged.isEmpty {
            // Only a source that has the exception too can put somebody before it.
            let isKnown =
                staged.contains { !$0.request.isOn }
                || SwitchLaws(from: source, to: source, among: crowd).hasExceptions
            let named = staged.filter { isKnown && $0.goesBefore(exception) }.compactMap(\.members)
            moved = has.subtracting(had).intersection(exception.members ?? [])
                .subtracting(named.joined())
        }
        let laws = SwitchLaws(from: present, to: promoted, among: crowd)
        let unstopped = staged.last.flatMap { last -> Set<Int>? in
            guard !last.request.isOn, let members = last.members else { return nil }
            // No rule can precede a lock or an override for everybody. One against the target's own exception is a decision.
            var fixed = source
            fixed.targeting.overrides = promoted.targeting.overrides.filter { override in
                override.isLocked || override.level < .plan
                    || present.targeting.targets.contains {
                        !present.givesFeature(variation: $0.variation)
                            && $0.values.contains(override.subject)
                    }
            }
            let given = crowd.holders(of: source).union(crowd.holders(of: fixed))
            let kept = has.intersection(members).subtracting(given)
            return SwitchLaws(from: promoted, to: promoted, among: crowd).unlisted(
                kept,
                against: last
            )
        }
        try world.promote()
        guard
            let fault = laws.naming(moved, "moved")
                ?? laws.naming(unstopped ?? [], "left on for users of the last")
                ?? laws.violationByStoring
                ?? (world.flag == promoted ? nil : "changed it again when repeated")
        else { return nil }
        for flag in [source, promoted, world.flag] { self.note(flag) }
        return
            "a promotion of the flag from before the exception, after \(staged.map(\.text)): \(fault)"
    }

    /// Law 5, for the last command and another one.
    private mutating func checkOrder(
        of first: SwitchCommand,
        from start: SwitchWorld,
        among crowd: Crowd
    ) -> String? {
        let second = SwitchCommand(self.choices.request(isOn: true), among: crowd)
        // A company that is named alone is its own group, also in a list of names.
        let namesOneTwice = [(first, second), (second, first)].contains {
            let own = Set($0.ids(of: "company"))
            return !own.isEmpty && $0.share < .all && $1.share == .all
                && own.isSubset(of: $1.ids(of: "company"))
        }
        guard first.members != second.members, !namesOneTwice,
            !first.request.isExclusive, !second.request.isExclusive
        else { return nil }
        var worlds: [SwitchWorld] = []
        var (joined, spared): (Set<Int>, Set<Int>) = ([], [])
        for commands in [[first, second], [second, first]] {
            var world = start
            for command in commands {
                guard let before = world.flag, (try? world.run(command.request)) != nil else {
                    return nil
                }
                if command.isWithinWeights(of: before) { joined.formUnion(command.members ?? []) }
                // The other command can replace the group, or end the exception of its last value.
                spared.formUnion(
                    SwitchLaws(from: before, to: before, among: crowd).spared(by: command)
                )
            }
            worlds.append(world)
        }
        let flags = worlds.compactMap(\.flag)
        let values = flags.map(crowd.values)
        var moved = Set(crowd.users.indices.filter { values[0][$0] != values[1][$0] })
        let switched = crowd.holders(of: flags[0]).symmetricDifference(crowd.holders(of: flags[1]))
        // An override that gives the flag keeps its variation, and so does a pilot when the share beside it ends.
        if flags[0].allOverrides.contains(where: { $0.variation == "blue" })
            || min(first.share, second.share) == .none
        {
            moved = switched
        }
        // Behind an exception, a named company is also behind the earlier rules, which choose the variation.
        for list in flags.flatMap(\.targeting.rules).compactMap(\.movedList) {
            moved.subtract(crowd.members(list.field, in: list.values).subtracting(switched))
        }
        guard
            let fault = SwitchLaws(from: flags[0], to: flags[1], among: crowd).naming(
                moved.subtracting(joined).subtracting(spared),
                "law 5: differs if '\(second.text)' comes first"
            )
                ?? (self.model == nil
                    ? nil : worlds.checkNextSteps(after: first, second, among: crowd))
        else { return nil }
        for flag in flags { self.note(flag) }
        return fault
    }

    /// Starts a release, or completes the running one.
    private mutating func release(_ before: Flag, among crowd: Crowd) throws -> String? {
        let (place, isStart) = (SwitchWorld.place, before.release == nil)
        let first = max(before.rollout, RolloutPercentage(thousandths: 30_000) ?? .all)
        var last = ReleaseStep(rollout: .all)
        last.audience = Audience()
        let plan = ReleasePlan(steps: [ReleaseStep(rollout: first, holdMilliseconds: 60_000), last])
        try self.world.apply([
            isStart
                ? .startRelease(place, before.key, plan)
                : .controlRelease(place, before.key, .skip, step: 0)
        ])
        self.script.append(
            isStart
                ? "release to \(first) %"
                : "release to 100 % of all plans, roles, companies and regions"
        )
        if !isStart, self.world.flag?.release != nil {
            try self.world.apply([.controlRelease(place, before.key, .skip, step: 1)])
        }
        guard let after = self.world.flag else { return nil }
        let laws = SwitchLaws(from: before, to: after, among: crowd)
        // A step cannot name other conditions, so the release of such a group stays within it.
        let isForEverybody =
            !isStart && !after.targeting.rules.contains { $0.id.contains("-outside-rollout") }
        return laws.naming(
            crowd.holders(of: before).subtracting(crowd.holders(of: after)),
            "a release took it"
        )
            ?? laws.violationByStoring ?? (isForEverybody ? laws.violationByRelease : nil)
    }

    private mutating func note(_ flag: Flag?) {
        guard let flag else { return }
        let lists =
            flag.targeting.overrides.map(\.document) + flag.targeting.targets.map(\.document)
        let rules = (lists.map(\.json) + flag.targeting.rules.map(\.text)).map { "\n    \($0)" }
            .joined()
        self.script.append(
            "flag: \(flag.rollout) % of \(flag.audience.clauses.text) \(flag.targeting.weights.formula)\(rules)"
        )
    }
}
