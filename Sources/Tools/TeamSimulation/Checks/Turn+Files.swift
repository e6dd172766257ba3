internal import Advice
internal import BanderaReleases
internal import FlagStore
internal import Flags

extension Turn {
    /// Promises 3 and 4 for files and imports.
    func checkFiles() {
        guard let call = self.call, self.answer?.isSuccess == true else { return }
        if call.hasSource {
            let open = self.after.store.changeSets(of: "acme").filter {
                $0.state == .proposed && $0.at == nil
                    && self.journal.waiting[$0.id]?.call.hasSource == true
                    && call.query.contains("source_name=\($0.sourceName)")
                    && $0.id.description != self.answer?.body["id"].text
            }
            self.expect(
                call.isScheduled || open.isEmpty,
                .source,
                "the source's older proposal is still open"
            )
            self.checkSchedules(after: call)
        }
        guard call.isImmediate, !call.query.contains("overwrite") else { return }
        if call.isLaunch { self.checkEarlyLaunch(by: call) }
        for (id, entry) in call.entries {
            guard let new = self.after.flag(id) else { continue }
            let old = self.before.flag(id)
            if call.hasSource, let old, let base = self.journal.files.bases[id] {
                self.checkSource(of: id, from: old, to: new, entry, base)
            } else if let sent = self.journal.files.sent[id], sent.entry == entry,
                self.redefined.contains(id)
            {
                self.checkRepeated(id, from: old, to: new, entry, sentIn: sent.id)
            }
        }
    }

    /// A file without a time leaves the rollout to the schedule of an earlier commit, and the same file also the testers.
    private func checkEarlyLaunch(by call: Call) {
        let id = FlagID.all[0]
        guard let old = self.before.flag(id), let new = self.after.flag(id), !old.isArchived else {
            return
        }
        if call.hasSource, let last = self.journal.files.launch, last.isTimed,
            last.share == call.launchShare
        {
            let shares = [old, new].map {
                FlagGroups($0).groups.filter(\.condition.isEmpty).map(\.share).max() ?? .none
            }
            self.expect(
                shares[1] <= shares[0],
                .earlyLaunch,
                "a share of \(id) that was sent with a time came with a later commit"
            )
        }
        for stored in self.before.store.schedules(of: FlagID.organization)
        where stored.set.state == .scheduled
            && self.journal.waiting[stored.set.id]?.call.body == call.body
        {
            let testers = [
                old.definition, new.definition, stored.values(of: id, stating: .targets),
            ].map {
                Set($0?.targeting.targets.filter { $0.variation == "on" }.flatMap(\.values) ?? [])
            }
            let early = testers[1].subtracting(testers[0]).intersection(testers[2])
            self.expect(
                early.isEmpty
                    && (new.rollout == old.rollout
                        || stored.values(of: id, stating: .rollout)?.rollout != new.rollout),
                .earlyLaunch,
                "the scheduled launch of \(id) was made now"
            )
        }
    }

    /// The source's schedules lose the values that git has changed since, and no others without a warning.
    private func checkSchedules(after call: Call) {
        guard !call.isScheduled else { return }
        let old = self.before.store.schedules(of: "acme").filter { !$0.set.sourceName.isEmpty }
        let new = self.after.store.schedules(of: "acme").filter { !$0.set.sourceName.isEmpty }
        // It takes the values of schedules also if it is only proposed.
        let overwrite = UInt64(self.answer?.body["id"].text ?? "").flatMap {
            call.query.contains("overwrite")
                ? self.after.store.changeSet(Revision($0), of: "acme") : nil
        }
        for (id, entry) in call.entries {
            guard let base = self.journal.files.bases[id] else { continue }
            guard base.entry.plans == entry.plans else {
                let present = self.after.flag(id)?.mainPlans ?? []
                let edited = entry.plans.symmetricDifference(base.entry.plans)
                self.expect(
                    new.compactMap { $0.plans(of: id, in: self.before) }.allSatisfy { plans in
                        // No plans mean all of them.
                        [plans, present, entry.plans, base.entry.plans].contains([])
                            ? plans == entry.plans
                            : plans.symmetricDifference(present).intersection(edited)
                                .isDisjoint(with: plans.symmetricDifference(entry.plans))
                    },
                    .source,
                    "git changed the plans of \(id), and its schedule still sets older ones"
                )
                continue
            }
            for stored in old where self.after.changeSet(stored.set.id)?.state == .cancelled {
                guard let plans = stored.plans(of: id, in: self.before) else { continue }
                self.expect(
                    new.contains {
                        $0.set.at == stored.set.at && $0.plans(of: id, in: self.before) == plans
                    }
                        || self.after.flag(id)?.mainPlans == plans
                        // An earlier proposal of these files can have changed them.
                        || self.after.flag(id)?.mainPlans == entry.plans
                        || overwrite?.plans(of: id, in: self.before) == plans
                        || self.answer?.mentions("cannot be scheduled again") == true,
                    .source,
                    "the scheduled plans of \(id) were lost"
                )
            }
        }
    }

    /// A named source writes what git changed, and nothing else.
    private func checkSource(
        of id: FlagID,
        from old: Flag,
        to new: Flag,
        _ entry: Value,
        _ base: FileJournal.Base
    ) {
        let edited = entry.flagFields(differingFrom: base.entry)
        let proposed = base.proposed.filter { !self.before.hasRun($0.value) }.keys
        var others = Set(new.definition.changes(since: old.definition).inOrder).subtracting(edited)
            .subtracting(proposed)
        // The rules that store groups follow the plans and the rollout.
        if new.writtenRules(within: entry.plans) == old.writtenRules(within: entry.plans),
            !Set(edited + proposed).isDisjoint(with: [.plans, .rollout])
        {
            others.subtract(old.hasGroupRules ? [.rules, .rollout] : [.rules])
        }
        // With one variation on both sides, all groups get the same, and cannot be told from exceptions.
        let hasSides = old.onVariation != old.offVariation
        if !hasSides, edited.contains(.plans) {
            others.subtract(Flag.audienceFields.inOrder + [.rules, .rollout])
        }
        self.expect(
            others.isEmpty,
            .source,
            "git did not change \(others.map(\.rawValue)) of \(id)"
        )
        let isScheduled = self.before.store.schedules(of: "acme").contains {
            $0.plans(of: id, in: self.before) == entry.plans
        }
        guard edited.contains(.plans), hasSides, !isScheduled, !old.isArchived, old.release == nil
        else {
            return
        }
        guard !base.earlierPlans.contains(entry.plans) else {
            return self.expect(
                !base.isPending || new.mainPlans == old.mainPlans
                    || old.mainPlans == base.entry.plans,
                .source,
                "git reverted plans of \(id) that never took effect, and others were overwritten"
            )
        }
        guard !old.hasGroupRules || !old.audience.plans.isEmpty else {
            let isOwnGroup = base.earlierPlans.isEmpty && old.groupPlans.contains(base.entry.plans)
            // Others can have made git's edit, among their own.
            let isMade = (base.earlierPlans.prefix(1) + [base.entry.plans]).contains { last in
                !old.mainPlans.isEmpty && !last.isEmpty
                    && old.mainPlans.symmetricDifference(entry.plans)
                        .isDisjoint(with: entry.plans.symmetricDifference(last))
            }
            // Among groups with one share, it does not matter which has git's new plans.
            let isAdded =
                Set(FlagGroups(new).groups.map(\.share)).count == 1
                && entry.plans.isSuperset(of: base.entry.plans) && !new.groupPlans.contains([])
                && Set(new.groupPlans.joined()) == entry.plans.union(old.groupPlans.joined())
            return self.expect(
                new.groupPlans.contains(entry.plans) || isAdded
                    || isMade && new.mainPlans == old.mainPlans
                    // Several groups can have them together.
                    || !new.groupPlans.contains([]) && Set(new.groupPlans.joined()) == entry.plans
                    || !isOwnGroup && (entry.plans.isEmpty || new.definition != old.definition),
                .source,
                "git changed the plans of \(id), and no group has them"
            )
        }
        let (had, has) = (old.mainPlans, new.mainPlans)
        // Some of git's edits still wait, so it has changed a plan for certain only if all its earlier files differ.
        let edits = (base.earlierPlans + [base.entry.plans]).map(entry.plans.symmetricDifference)
        let certain = edits.reduce(edits[0]) { $0.intersection($1) }
        let isMerged =
            ![had, has, entry.plans].contains([])
            && has.symmetricDifference(entry.plans).isDisjoint(with: certain)
            && has.symmetricDifference(had).isSubset(of: edits.joined())
        let merged = had.subtracting(base.entry.plans.subtracting(entry.plans))
            .union(entry.plans.subtracting(base.entry.plans))
        self.expect(
            has == merged || !base.earlierPlans.isEmpty || base.isPending
                || [had, entry.plans, base.entry.plans, merged].contains([]),
            .source,
            "git and a colleague changed different plans of \(id), and it has \(has.sorted())"
        )
        self.expect(
            has == entry.plans || isMerged,
            .source,
            "git changed the plans of \(id), and they were not written"
        )
    }

    /// Without a base, a file overwrites edits, but neither a rollback nor its own schedule.
    private func checkRepeated(
        _ id: FlagID,
        from old: Flag?,
        to new: Flag,
        _ entry: Value,
        sentIn set: Revision?
    ) {
        let written = (old.map { new.changedFields(since: $0) } ?? [.archived]).filter(
            Flag.evaluatedFields.contains
        )
        // An exception that stays follows a new off variation, and an audience can leave the rules.
        let conditions = [old, new].map {
            $0?.targeting.rules.filter { !$0.isRolloutCondition }.map(\.clauses)
        }
        let keepsRules =
            conditions[0] == conditions[1]
            && (written.contains(.offVariation) || written.contains(.plans))
        let edited = old.map(new.editedFields) ?? written
        for field in written where edited.contains(field) && !(field == .rules && keepsRules) {
            self.expect(
                self.journal.files.takenBack[id]?[field]?.contains(new.value(of: field)) != true,
                .staysOff,
                "a repeated file brought back \(field.rawValue) of \(id)"
            )
        }
        if let old, let share = self.journal.files.shares[id], !old.mainPlans.isEmpty,
            self.call?.body["ignore"] != .null
        {
            self.expect(
                new.rollout <= share
                    || !new.mainPlans.isEmpty && new.mainPlans.isSubset(of: old.mainPlans),
                .widening,
                "a repeated file gave other plans the \(new.rollout) % of \(id) that it ignores"
            )
        }
        guard let stored = set.flatMap({ self.before.store.changeSet($0, of: "acme") }),
            stored.set.state == .scheduled,
            // It is marked as blocked if the creation of its flag was cancelled.
            old != nil || self.before.obstacles[stored.set.id] == nil,
            let claim = Claims(of: stored.parts).objects[ChangedObject(.flag, id.key, in: id.name)]
        else { return }
        let (had, has) = (old?.mainPlans ?? [], new.mainPlans)
        let movesPlans = stored.plans(of: id, in: self.before).map { later in
            // No plans mean all of them.
            [later, had, has].contains([])
                ? later == has && had != has
                : !had.symmetricDifference(later).isDisjoint(with: had.symmetricDifference(has))
        }
        let earlier = self.before.store.schedules(of: "acme").prefix { $0.set.id != stored.set.id }
        lazy var found = Outlook(self.before.store, after: Array(earlier), for: nil).store
            .flag(id.environment, FlagKey(id.key))?.flag
        // A file without a source ends the edits of colleagues, also scheduled ones, which the schedule only restates.
        func makesEdit<Element: Hashable>(
            in field: Flag.Field,
            _ elements: (FlagDefinition) -> [Element]
        ) -> Bool {
            guard let later = stored.values(of: id, stating: field).map(elements) else {
                return true
            }
            let lists = [old, new, found].map { Set($0.map { elements($0.definition) } ?? []) }
            return !lists[0].symmetricDifference(later)
                .intersection(lists[2].symmetricDifference(later))
                .isDisjoint(with: lists[0].symmetricDifference(lists[1]))
        }
        self.expect(
            !written.contains { field in
                guard claim.fields.contains(field) else { return false }
                return switch field {
                case .plans: movesPlans ?? true
                case .rules:
                    movesPlans == true
                        || makesEdit(in: field) { flag in
                            flag.targeting.rules.filter {
                                !$0.isRolloutCondition || movesPlans == nil
                            }
                        }
                case .targets:
                    makesEdit(in: field) {
                        $0.targeting.targets.flatMap { list in
                            list.values.map { [list.field, $0, list.variation] }
                        }
                    }
                case .variations: makesEdit(in: field) { $0.variations }
                default: true
                }
            },
            .earlyLaunch,
            "the scheduled change of \(id) was made now"
        )
    }
}

extension StoredChangeSet {
    /// The values in its last patch of a flag that states a field.
    fileprivate func values(of id: FlagID, stating field: Flag.Field) -> FlagDefinition? {
        self.parts.compactMap { part -> FlagDefinition? in
            guard case .updateFlag(id.environment, FlagKey(id.key), let patch) = part.command else {
                return nil
            }
            return patch.fields.contains(field) ? patch.values : nil
        }.last
    }

    /// The plans that it gives a flag; `nil` if it leaves them.
    fileprivate func plans(of id: FlagID, in present: Observation) -> Set<String>? {
        let key = FlagKey(id.key)
        return self.parts.compactMap { part -> Set<String>? in
            switch part.command {
            case .updateFlag(id.environment, key, let patch):
                guard var flag = present.flag(id),
                    patch.rules?.contains(where: \.isGenerated) == true
                else { return patch.plans.map(Set.init) }
                patch.fill(&flag.definition)
                return flag.mainPlans
            case .restoreFlag(id.environment, key, let flag, _): return Set(flag.audience.plans)
            case .createFlag(id.environment, let flag) where flag.key == key:
                return Set(flag.audience.plans)
            default: return nil
            }
        }.last
    }
}

extension Flag {
    /// Its own rules, without those that are a group of plans at 100 %.
    ///
    /// - Parameter plans: its audience. Beside a list that is stored as a rule, and passes the audience, the other rules store it.
    fileprivate func writtenRules(within plans: Set<String>) -> [Rule] {
        var rules = FlagGroups(self).ownRules.filter {
            $0.isNamed || $0.clauses.listedField != "plan" || self.share(of: $0.serve) < .all
        }
        guard rules.contains(where: \.isMovedList) else { return rules }
        for index in rules.indices where rules[index].clauses.count > 1 {
            rules[index].clauses.removeAll { $0.listedField == "plan" && Set($0.texts) == plans }
        }
        return rules
    }
}
