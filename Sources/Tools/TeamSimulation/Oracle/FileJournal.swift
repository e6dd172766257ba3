internal import BanderaReleases
internal import FlagStore
internal import Flags

/// The team's memory of its files, and of the values that they must not bring back.
struct FileJournal {
    /// The last entry of the named source for a flag.
    struct Base {
        let entry: Value
        /// The last proposal that can have each field.
        var proposed: [Flag.Field: Revision]
        /// The fields that were proposed for a time, and that a proposal has again if they miss it.
        var timed: Set<Flag.Field> = []
        /// The plans before each edit of them, while all those edits were proposed or scheduled.
        var earlierPlans: [Set<String>] = []
        /// Whether there is one such edit, and it certainly has not taken effect.
        var isPending = false

        /// Follows the plans from the last entry, `old`, to this one.
        mutating func notePlans(of id: FlagID, since old: Base?, _ turn: Turn) {
            let present = turn.before.flag(id)?.mainPlans
            // Git can commit plans that its own schedule is still to set.
            let isAwaited =
                old?.earlierPlans.isEmpty == false
                && turn.answer?.awaitsSchedule(of: .plans, in: id) == true
            if let old, old.entry.plans == self.entry.plans {
                (self.earlierPlans, self.isPending) = (old.earlierPlans, old.isPending)
            } else if turn.done == nil || isAwaited {
                self.earlierPlans =
                    (old?.earlierPlans ?? []) + [
                        old?.entry.plans ?? Set(turn.before.flag(id)?.audience.plans ?? [])
                    ]
                self.isPending =
                    self.earlierPlans.count == 1 && turn.answer?.body["drift"].items == []
                    && turn.answer?.body["state"] != "unchanged"
            }
            // Others can have made git's edit, among their own.
            let edited = self.entry.plans.symmetricDifference(self.earlierPlans.last ?? [])
            let isOver = turn.done != nil || turn.answer?.body["state"] == "unchanged"
            let isMade = present.map {
                $0 == self.entry.plans
                    || isOver && !$0.isEmpty && !self.entry.plans.isEmpty
                        && $0.symmetricDifference(self.entry.plans).isDisjoint(with: edited)
            }
            if isMade ?? true || turn.done != nil && turn.edited.contains(id) {
                self.isPending = false
            }
        }
    }

    /// The last entry for each flag that git or an import has sent, and its change set.
    private(set) var sent: [FlagID: (entry: Value, id: Revision?)] = [:]
    private(set) var bases: [FlagID: Base] = [:]
    /// The earlier values of the fields whose last change was a rollback or an undo.
    private(set) var takenBack: [FlagID: [Flag.Field: Set<Value>]] = [:]
    /// The highest rollout that the plans of a flag's last entry have had, if that was applied at once.
    private(set) var shares: [FlagID: RolloutPercentage] = [:]
    /// The rollout in the source's last `LaunchFile`, and whether the commit that brought it had a time.
    private(set) var launch: (share: Value, isTimed: Bool)?
    private var earlier: [FlagID: [Flag.Field: Set<Value>]] = [:]

    mutating func note(_ turn: Turn) {
        for id in turn.edited {
            guard let old = turn.before.flag(id), let new = turn.after.flag(id) else {
                self.earlier[id] = nil
                self.takenBack[id] = nil
                continue
            }
            let edited = new.editedFields(since: old)
            if old.mainPlans != new.mainPlans { self.takenBack[id]?[.plans] = nil }
            for field in new.changedFields(since: old) {
                self.earlier[id, default: [:]][field, default: []].insert(old.value(of: field))
                self.takenBack[id, default: [:]][field] =
                    turn.takesBack(id) && edited.contains(field) ? self.earlier[id]?[field] : nil
            }
            // Who takes back only the rules that store the rollout's group decides nothing about the others.
            let own = [old, new].map { $0.targeting.rules.filter { !$0.isRolloutCondition } }
            if own[0] == own[1], old.targeting.rules != new.targeting.rules {
                self.takenBack[id]?[.rules]?.formIntersection([old.value(of: .rules)])
            }
        }
        self.bases = self.bases.filter { turn.after.store.environment($0.key.environment) != nil }
        for id in self.bases.keys where !turn.ran.isEmpty { self.bases[id]?.isPending = false }
        // A change that has waited can be one of older files.
        if !turn.ran.isEmpty { self.shares = [:] }
        for (id, share) in self.shares {
            guard let flag = turn.after.flag(id), flag.mainPlans == self.sent[id]?.entry.plans
            else { continue }
            self.shares[id] = max(share, flag.rollout)
        }
        guard let call = turn.call, let answer = turn.answer, answer.isSuccess else { return }
        if call.isLaunch, call.hasSource,
            call.launchShare != self.launch?.share || call.query.contains("overwrite")
        {
            self.launch = (call.launchShare, call.isScheduled)
        }
        let set = UInt64(answer.body["id"].text).map { Revision($0) }
        if call.hasSource, call.query.contains("prune") {
            // The source forgets a flag that is gone from both its files and the cluster.
            let named = call.entries.map { id, _ in id }
            self.bases = self.bases.filter { id, _ in
                turn.before.flag(id) != nil || named.contains(id)
            }
        }
        for (id, entry) in call.entries {
            self.sent[id] = (entry, set)
            self.shares[id] = turn.after.flag(id).flatMap {
                call.isImmediate && $0.mainPlans == entry.plans ? $0.rollout : nil
            }
            let isLeftOut = answer.body["drift"].items.contains {
                $0["subject"].text == id.key && $0["fields"].items.isEmpty
            }
            // A scheduled creation takes the edits.
            let isAmended =
                turn.after.flag(id)?.isArchived != false
                && (answer.mentions("(\(id.key)) cannot be scheduled again")
                    || turn.after.store.schedules(of: "acme").contains {
                        $0.set.id > turn.before.store.applied && $0.brings(id)
                    })
            guard call.hasSource, !isLeftOut || isAmended else { continue }
            let old = self.bases[id]
            var base = Base(
                entry: entry,
                proposed: old?.proposed.filter { !turn.before.hasRun($0.value) } ?? [:]
            )
            base.notePlans(of: id, since: old, turn)
            let edited =
                call.query.contains("overwrite")
                ? nil : old.map { entry.flagFields(differingFrom: $0.entry) }
            let isProposed = answer.body["state"] == "proposed"
            base.timed = old?.timed ?? []
            if call.isScheduled {
                // The creation of a flag has all its fields.
                let fields = turn.before.flag(id) == nil ? nil : edited
                if isProposed { base.timed.formUnion(fields ?? Flag.Field.inOrder) }
            } else {
                let missed = Array(isProposed ? base.timed : [])
                for field in (edited ?? Flag.Field.inOrder) + base.proposed.keys + missed {
                    // A proposed value that a schedule holds back is still to be written.
                    guard !answer.awaitsSchedule(of: field, in: id) else { continue }
                    base.proposed[field] = isProposed ? set : nil
                }
            }
            self.bases[id] = base
        }
    }
}

extension Answer {
    /// Whether files have left a field of a flag to a schedule.
    fileprivate func awaitsSchedule(of field: Flag.Field, in id: FlagID) -> Bool {
        self.body["drift"].items.contains {
            $0["subject"].text == id.key && $0["cause"] == "scheduled"
                && $0["fields"].items.contains(.string(field.rawValue))
        }
    }
}

extension Value {
    /// The plans in an entry of a file.
    var plans: Set<String> { Set(self["target_plans"].items.map(\.text)) }

    /// The fields in which two entries of a file differ.
    func flagFields(differingFrom other: Value) -> [Flag.Field] {
        Flag.Field.inOrder.filter { self[$0.rawValue] != other[$0.rawValue] }
    }
}

extension Flag {
    /// The plans of each group and of each rule that gives it, whether its audience or its rules store them.
    var groupPlans: [Set<String>] {
        let groups = FlagGroups(self)
        let rules = groups.ownRules.filter {
            self.share(of: $0.serve) > .none && $0.clauses.listedField == "plan"
        }
        return (groups.groups.map(\.condition) + rules.map { self.audience.clauses + $0.clauses })
            .map {
                let lists = $0.filter { $0.listedField == "plan" }.map { Set($0.texts) }
                return lists.dropFirst().reduce(lists.first ?? []) { $0.intersection($1) }
            }
    }

    /// Those of the group that has its rollout.
    var mainPlans: Set<String> { self.groupPlans[0] }

    /// The fields that differ from another version, without the lists that are only stored in another form.
    func editedFields(since old: Flag) -> [Flag.Field] {
        let forms = [self, old].map { stored in
            var flag = stored.withListsInPlace()
            flag.audience = stored.rolloutAudience
            flag.targeting.overrides.removeAll(where: flag.targetsAsOverrides.contains)
            return flag
        }
        let edited = forms[0].changedFields(since: forms[1])
        return self.changedFields(since: old).filter { $0 == .rules || edited.contains($0) }
    }
}

extension StoredChangeSet {
    /// Whether it creates a flag, or takes it out of the archive.
    fileprivate func brings(_ id: FlagID) -> Bool {
        self.parts.contains { part in
            switch part.command {
            case .createFlag, .restoreFlag: part.object == ChangedObject(.flag, id.key, in: id.name)
            default: false
            }
        }
    }
}

extension Call {
    /// Whether it applies the file of a named source.
    var hasSource: Bool { self.query.contains { $0.hasPrefix("source_name=") } }
}
