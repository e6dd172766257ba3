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
    private static let stepsMax = 60_000
    private static let notesMax = 20

    /// The edited flags first, then those that depend on what was edited.
    package private(set) var impacts: [FlagImpact] = []
    private var allNotes: [Note] = []
    private var skippedCount = 0

    /// No impact.
    package init() {}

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
            guard after.flag(key) != nil else { return false }
            guard let old = before.flag(key), let new = after.flag(key), before.now == after.now,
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
        let edited = Set(flags)
        let all = flags + dependents.filter { !edited.contains($0) }
        let keys = all.prefix(limit)
        self.skippedCount = all.count - keys.count
        // Dependents share the work on what they depend on; an edited flag has the steps to itself.
        let parts =
            keys.prefix(flags.count).map { [$0] }
            + stride(from: flags.count, to: keys.count, by: Self.flagsMax).map {
                Array(keys[$0...].prefix(Self.flagsMax))
            }
        self.impacts = parts.flatMap {
            FlagImpact.all(of: $0, from: before, to: after, steps: Self.stepsMax)
        }
        let causes = flags.map { Phrase.flag($0) } + segments.map { Phrase.segment($0) }
        self.allNotes = self.impacts.flatMap {
            $0.notes(through: edited.contains($0.flag) || causes.count > 1 ? nil : causes[0])
        }
        let affected = Set(self.impacts.map(\.flag))
        for key in flags.prefix(limit) where !affected.contains(key) {
            var reasons = after.flag(key)?.obstacles(since: before.flag(key), in: after) ?? []
            if !reasons.isEmpty, let value = after.flag(key)?.definition.invertedOffValue {
                reasons.append(.valueUntilThen(value))
            }
            let kept = after.flag(key)?.valueLeftOn(since: before.flag(key))
            let same: Phrase =
                kept.map { .stillServed(key, $0.description.prefix(40)) } ?? .sameValues(key)
            let text: Phrase = reasons.isEmpty ? same : .noEffectYet(key, Phrase.list(reasons))
            let kind: Note.Kind = reasons.isEmpty ? .unchanged : .pending
            self.allNotes.append(Note(kind: kind, flag: key.rawValue, text: text))
        }
        if flags.isEmpty, !self.affectsUsers, let key = segments.first, after.segment(key) != nil {
            let text: Phrase = all.isEmpty ? .unusedSegment(key) : .sameValuesOfSegment(key)
            self.allNotes.append(
                Note(kind: all.isEmpty ? .pending : .unchanged, flag: "", text: text)
            )
        }
    }

    /// Adds the impact in another environment; its sentences name that, if it is given.
    package mutating func add(_ other: ChangeImpact, in environment: EnvironmentID?) {
        self.impacts += other.impacts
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
        var notes = Note.Kind.allCases.flatMap { kind in self.allNotes.filter { $0.kind == kind } }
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
        for loss in losses { self.add(loss) { .betweenWrites($0) } }
        return losses.map(\.flag)
    }

    /// Adds the losses at the steps that a running release has yet to begin, in its flag and in `dependents`.
    mutating func addLaterLosses(of release: Release, dependents: [FlagKey], in source: FlagSource)
    {
        guard release.state == .running, var flag = source.flag(release.flag) else { return }
        let dependents = Array(dependents.filter { $0 != release.flag }.prefix(Self.flagsMax))
        // Only a flag that requires an off variation can lose users while the release grows.
        let hasOpposite = dependents.contains { key in
            (source.flag(key)?.targeting.prerequisites ?? []).contains {
                $0.variations.contains(source.flag($0.flag)?.offVariation ?? "")
            }
        }
        var checks: [(number: Int, keys: [FlagKey], before: Flag, after: Flag)] = []
        for (index, step) in release.plan.steps.enumerated().dropFirst(Int(release.step) + 1) {
            let before = flag
            StepEffect(step).apply(to: &flag)
            let mayNarrow = flag.audience != before.audience || flag.rollout < before.rollout
            if mayNarrow { checks.append((index + 1, [release.flag], before, flag)) }
            if !dependents.isEmpty, mayNarrow || hasOpposite && flag.rollout != before.rollout {
                checks.append((index + 1, dependents, before, flag))
            }
        }
        for check in checks {
            let impacts = FlagImpact.all(
                of: check.keys,
                from: source.replacing(check.before),
                to: source.replacing(check.after),
                steps: Self.stepsMax / checks.count { $0.keys == check.keys }
            )
            for key in check.keys {
                guard let loss = impacts.first(where: { $0.flag == key && $0.loss != .nobody })
                else { continue }
                self.add(loss) {
                    let text = Phrase.atReleaseStep($0, check.number)
                    return key == release.flag
                        ? text : .throughDependency(text, Phrase.flag(release.flag))
                }
            }
        }
    }

    /// Adds a loss whose time `when` names, and withdraws the notes that contradict it.
    private mutating func add(_ impact: FlagImpact, when: (Phrase) -> Phrase) {
        let key = impact.flag.rawValue
        self.allNotes.removeAll { $0.kind == .unchanged && ($0.flag == key || $0.flag.isEmpty) }
        var loss = FlagImpact(flag: impact.flag, loss: impact.loss)
        loss.invertedOffValue = impact.invertedOffValue
        self.allNotes += loss.notes(through: nil).map {
            Note(kind: .loss, flag: key, text: when($0.text))
        }
    }
}

extension FlagImpact {
    fileprivate func notes(through cause: Phrase?) -> [ChangeImpact.Note] {
        let parts: [(ChangeImpact.Note.Kind, UserShare, certain: Phrase, possible: Phrase)] = [
            (.loss, self.loss, .usersLose, .usersMayLose),
            (.gain, self.gain, .usersGain, .usersMayGain),
            (.change, self.change, .usersGetOtherValue, .usersMayGetOtherValue),
        ]
        return parts.compactMap { kind, share, certain, possible in
            var text: Phrase
            switch share {
            case .nobody: return nil
            case .possibly: text = possible(self.flag)
            case .some: text = certain(Phrase.someUsers, self.flag)
            case .percentage(.all): text = certain(Phrase.allUsers, self.flag)
            case .percentage(let part): text = certain(Phrase.percentOfUsers(part), self.flag)
            }
            if let value = self.invertedOffValue, kind != .change {
                text = kind == .loss ? .andGetValue(text, value) : .withValue(text, !value)
            }
            if let from = self.from { text = .fromDate(text, from.rfc3339) }
            if let until = self.until { text = .untilDate(text, until.rfc3339) }
            if let cause { text = .throughDependency(text, cause) }
            return ChangeImpact.Note(kind: kind, flag: self.flag.rawValue, text: text)
        }
    }
}

extension Flag {
    private var isStopped: Bool { self.status != .active && self.status != .draft }

    private func isTurnedOff(since before: Flag) -> Bool {
        before.enabled && !self.enabled || before.status != self.status && self.isStopped
    }

    /// The off value of a flag that was turned off, if it leaves the feature on.
    fileprivate func valueLeftOn(since before: Flag?) -> Value? {
        guard let before, !self.isArchived, self.isTurnedOff(since: before),
            let value = self.variation(named: self.offVariation)?.value,
            value == .bool(true) || value == self.variation(named: self.onVariation)?.value
        else { return nil }
        return value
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
