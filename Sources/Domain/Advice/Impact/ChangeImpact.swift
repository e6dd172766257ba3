internal import BanderaReleases
internal import FlagStore
package import Flags

/// The effect of a change of flags and segments on the values that users receive.
package struct ChangeImpact: Hashable, Sendable {
    /// A sentence about the impact.
    package struct Note: Hashable, Sendable {
        /// In the order of importance.
        package enum Kind: String, Sendable, CaseIterable {
            case loss, gain, change
            /// Nobody has the feature, and something is missing.
            case pending
            /// An override, a target, a rule or a segment that goes live with its flag.
            case targeting
            case unchanged
        }

        package let kind: Kind
        /// Empty if the note is not about one flag.
        package let flag: String
        package var text: Phrase
    }

    /// The flags that are analyzed for one write.
    package static let flagsMax = 100
    /// The steps for an edited flag, and for `flagsMax` dependents.
    static let stepsMax = 60_000
    private static let notesMax = 20

    /// The edited flags first, then those that depend on what was edited.
    package private(set) var impacts: [FlagImpact] = []
    /// The gains that follow at the end of releases, also those of prerequisites.
    var eventualGains: [FlagImpact] = []
    /// Whether it includes steps of a release that follow the change at once.
    package internal(set) var advancesRelease = false
    private var allNotes: [Note] = []
    private var skippedCount = 0

    /// No impact.
    package init() {}

    /// The impact of an edit that concerns one flag, and opens none of its targeting.
    init(_ impact: FlagImpact) { self.add([impact], through: nil) }

    /// Compares the edited flags and their dependents, up to `limit` in all.
    package init(
        flags: [FlagKey],
        segments: [String],
        dependents: [FlagKey],
        from before: FlagSource,
        to after: FlagSource,
        limit: Int = Self.flagsMax
    ) {
        let flags = flags.filter { key in
            guard let new = after.flag(key) else { return false }
            guard let old = before.flag(key), before.now == after.now,
                old.definition != new.definition
            else { return true }
            return !new.changes(since: old).isDisjoint(with: Flag.evaluatedFields)
        }
        let segments = segments.filter { key in
            guard let old = before.segment(key), var new = after.segment(key) else { return true }
            new.name = old.name
            new.description = old.description
            return new != old
        }
        guard !flags.isEmpty || !segments.isEmpty else { return }
        let edited = IndexedSet(flags)
        let others = dependents.filter { !edited.contains($0) }
        let count = flags.count + others.count
        self.skippedCount = max(0, count - limit)
        func analyze(_ keys: [FlagKey]) -> [FlagImpact] {
            FlagImpact.all(of: keys, from: before, to: after, steps: Self.stepsMax)
        }
        // An edited flag has the steps to itself; dependents share the work on what they depend on.
        var unaffected: [FlagKey] = []
        for key in flags.prefix(limit) {
            let impacts = analyze([key])
            if impacts.isEmpty { unaffected.append(key) }
            self.add(impacts, through: nil)
        }
        let wholeKeys = segments.map { (after.segment($0) ?? before.segment($0))?.wholeKey ?? $0 }
        let lists = IndexedSet(wholeKeys).elements
        let analyzed = others.prefix(max(0, limit - flags.count))
        for start in stride(from: 0, to: analyzed.count, by: Self.flagsMax) {
            let cause = flags.first.map { Phrase.flag($0) } ?? Phrase.segment(lists[0])
            self.add(
                analyze(Array(analyzed[start...].prefix(Self.flagsMax))),
                through: flags.count + lists.count > 1 ? nil : cause
            )
        }
        self.addTargeting(openedBy: self.impacts, in: after)
        for key in unaffected {
            var reasons = after.flag(key)?.obstacles(since: before.flag(key), in: after) ?? []
            let switched: [Phrase] = [
                .mustBeActivated, .mustBeActivatedDespiteDate, .mustBeEnabled, .mustBeRolledOut,
            ]
            if let flag = after.flag(key), reasons.contains(where: switched.contains) {
                reasons.append(flag.adviceToTurnOn(since: before.flag(key)))
            }
            if !reasons.isEmpty, let value = after.flag(key)?.offValue, value != false {
                reasons.append(.valueUntilThen(value.excerpt))
            }
            let kept = after.flag(key)?.valueWhileOff(since: before.flag(key))
            let same: Phrase =
                kept.map { .stillServed(key, $0.excerpt) } ?? .sameValues(key)
            let text: Phrase = reasons.isEmpty ? same : .noEffectYet(key, Phrase.list(reasons))
            let kind: Note.Kind = reasons.isEmpty ? .unchanged : .pending
            self.allNotes.append(Note(kind: kind, flag: key.rawValue, text: text))
        }
        if flags.isEmpty, !self.affectsUsers, let key = lists.min(), after.segment(key) != nil {
            let text: Phrase = count == 0 ? .unusedSegment(key) : .sameValuesOfSegment(key)
            self.allNotes.append(
                Note(kind: count == 0 ? .pending : .unchanged, flag: "", text: text)
            )
        }
    }

    private mutating func add(_ impacts: [FlagImpact], through cause: Phrase?) {
        self.impacts += impacts
        for impact in impacts { self.allNotes += impact.notes(through: cause) }
    }

    /// Adds the impact in another environment; its sentences name that, if it is given.
    package mutating func add(_ other: ChangeImpact, in environment: EnvironmentID?) {
        self.impacts += other.impacts
        self.eventualGains += other.eventualGains
        self.advancesRelease = self.advancesRelease || other.advancesRelease
        self.skippedCount += other.skippedCount
        self.allNotes += other.allNotes.map { note in
            Note(
                kind: note.kind,
                flag: note.flag,
                text: environment.map { .inEnvironment($0, note.text) } ?? note.text
            )
        }
    }

    /// Whether any user can receive another value, now or after a date.
    package var affectsUsers: Bool { !self.impacts.isEmpty || self.skippedCount > 0 }

    /// The most important sentences.
    package var notes: [Note] {
        var notes = self.allNotes
        if notes.count > 1 {
            notes = Note.Kind.allCases.flatMap { kind in self.allNotes.filter { $0.kind == kind } }
        }
        if notes.count > Self.notesMax {
            let text = Phrase.moreEffects(notes.count - Self.notesMax)
            notes[Self.notesMax...] = [Note(kind: notes[Self.notesMax].kind, flag: "", text: text)]
        }
        if self.skippedCount > 0 {
            notes.append(Note(kind: .change, flag: "", text: .uncheckedFlags(self.skippedCount)))
        }
        return notes
    }

    /// The impact of a change that waits for approvals.
    package var onceApproved: ChangeImpact {
        var impact = self
        for index in impact.allNotes.indices {
            impact.allNotes[index].text = .onceApproved(impact.allNotes[index].text)
        }
        return impact
    }
}

extension ChangeImpact {
    /// Adds the losses in a state between two writes of one change; returns the flags that have one.
    package mutating func addPassingLosses(
        of keys: [FlagKey],
        from before: FlagSource,
        to between: FlagSource
    ) -> [FlagKey] {
        let keys = Array(keys.prefix(Self.flagsMax))
        let impacts = FlagImpact.all(of: keys, from: before, to: between, steps: Self.stepsMax)
        let losses = impacts.filter { $0.from == nil && $0.loss != .nobody }
        for var note in losses.flatMap({ $0.notes(through: nil) }) where note.kind == .loss {
            note.text = .betweenWrites(note.text)
            self.add([note])
        }
        return losses.map(\.flag)
    }

    /// Adds notes about another moment, and withdraws those that say that nothing happens.
    mutating func add(_ notes: [Note]) {
        guard !notes.isEmpty else { return }
        let flags = Set(notes.map(\.flag) + [""])
        let gaining = Set(notes.filter { $0.kind == .gain }.map(\.flag))
        self.allNotes.removeAll {
            $0.kind == .unchanged && flags.contains($0.flag)
                || $0.kind == .pending && gaining.contains($0.flag)
        }
        self.allNotes += notes
    }

    /// Lists the targeting that goes live, which no difference shows; once for each flag.
    mutating func addTargeting(openedBy impacts: [FlagImpact], in source: FlagSource) {
        guard impacts.contains(where: \.opensTargeting) else { return }
        var seen = Set(self.allNotes.filter { $0.kind == .targeting }.map(\.flag))
        for impact in impacts
        where impact.opensTargeting && seen.insert(impact.flag.rawValue).inserted {
            self.allNotes += (source.flag(impact.flag)?.targetingPhrases(in: source) ?? []).map {
                Note(kind: .targeting, flag: impact.flag.rawValue, text: $0)
            }
        }
    }
}

extension Flag {
    private var isStopped: Bool { self.status != .active && self.status != .draft }

    private func isTurnedOff(since before: Flag) -> Bool {
        before.enabled && !self.enabled || before.status != self.status && self.isStopped
            || self.status == .rolledBack && self.definition == before.definition
    }

    /// The off value of a flag that was turned off or is new, unless it is the usual `false`.
    fileprivate func valueWhileOff(since before: Flag?) -> Value? {
        guard !self.isArchived, self.offValue != false,
            before.map(self.isTurnedOff) ?? (self.offValue != true)
        else { return nil }
        return self.offValue
    }

    /// A draft that was not reopened has no earlier users whom the switch would bring back, so its groups start at 100 %.
    fileprivate func adviceToTurnOn(since before: Flag?) -> Phrase {
        guard self.status == .draft, before?.isStopped != true, self.rollout == .none,
            !self.isForAnybody
        else { return .turnItOn }
        let isForAll = FlagGroups(self).groups[0].condition.isEmpty
        return (isForAll ? Phrase.forAllOrSome : .forAudienceOrShare)(Phrase.turnItOn)
    }

    /// The reasons why nobody has the feature; none after a change that was meant to turn it off.
    fileprivate func obstacles(since before: Flag?, in source: FlagSource) -> [Phrase] {
        if let before, self.isArchived || self.isTurnedOff(since: before) { return [] }
        var reasons: [Phrase] = []
        if self.status == .draft {
            reasons.append(self.start == nil ? .mustBeActivated : .mustBeActivatedDespiteDate)
        }
        if self.isStopped { reasons.append(.hasStatus(self.status.phrase)) }
        if !self.enabled { reasons.append(.mustBeEnabled) }
        if let start = self.start, source.now < start {
            reasons.append(.startsLater(start.rfc3339))
        }
        if let end = self.end, end <= source.now { reasons.append(.endedEarlier(end.rfc3339)) }
        let targeting = self.targeting
        if self.rollout == .none, targeting.overrides.isEmpty, targeting.targets.isEmpty,
            targeting.rules.isEmpty
        {
            reasons.append(.mustBeRolledOut)
        }
        let isForcedOff = targeting.overrides.contains {
            $0.level < .plan && $0.variation == self.offVariation
        }
        let space = UserSpace(steps: EnvironmentView.constantStepsMax)
        let found = space.settled { () -> [Phrase] in
            let evaluator = FlagOutcomes(of: source, in: space)
            if isForcedOff, evaluator.outcomes(of: self) == self.leaf(self.offVariation) {
                return [.isOverridden]
            }
            let unmet = targeting.prerequisites.first { evaluator.users(meeting: $0) == .no }
            return unmet.map { [.prerequisiteUnmet($0.flag)] } ?? []
        }
        return space.diagram.isExhausted ? reasons : reasons + found
    }
}

extension Phrase {
    fileprivate static func list(_ items: [Phrase]) -> Phrase {
        items.dropFirst().reduce(items[0]) { .nextReason($0, $1) }
    }
}
