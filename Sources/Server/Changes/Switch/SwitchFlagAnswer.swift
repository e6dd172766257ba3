internal import Advice
package import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
internal import Declarative
internal import FlagStore
package import Flags
internal import Ledger
internal import Merging
internal import Service
internal import TimeZones

extension SwitchFlagRequest: ChangeSetRequest {
    /// The changes of a flag that are searched for its last users.
    private static let historyRowsMax = 200

    package var readsRecords: Bool { self.isOn }

    package var subject: ChangedObject? {
        ChangedObject(.flag, self.key.rawValue, in: self.environment)
    }

    package func draft(in present: PlanningContext) throws(Status) -> ChangeDraft {
        let place = try present.readable(self.environment, of: self.organization)
        // A schedule can bring it back from the archive, but need not run.
        _ = try present.liveFlag(self.key, in: place)
        let context = try present.anticipating(self.terms, of: self.organization)
        guard let flag = try context.liveFlag(self.key, in: place),
            let view = context.store.view(of: place)
        else { throw .noFlag(self.key, place) }
        let time = try ScheduledTime(self.terms.at, of: self.organization, in: present)?.time
        let wording = SwitchWording(
            flag,
            in: place,
            FlagSource(view, at: time ?? context.now),
            context
        )
        let switches = try self.switches(on: flag, naming: wording.directory, context.store)
        let start =
            self.isOn
            ? try self.start(from: flag, for: switches, in: place, wording, context)
            : flag
        let isAlone = self.isOn && self.namesUsers && !flag.isServing && !self.isExclusive
        let results =
            isAlone
            ? try self.results(of: switches, aloneOn: flag, in: place, wording, context)
            : try self.results(of: switches, on: start, wording)
        var wanted = results.last?.flag.restoringOverrides(since: flag) ?? start
        // Without those rules, its group can have a simpler form, which a repetition would write.
        if self.isOn, let last = switches.last, wanted != results.last?.flag {
            wanted = (try? last.applied(to: wanted))?.flag ?? wanted
        }
        wanted = wanted.withoutSpareCopies(since: flag)
        try Self.checkControl(of: flag, over: wanted)
        if self.isOn { try context.checkCompanies(of: switches, in: wanted, of: place) }
        var patch = try Self.patch(
            from: flag,
            to: wanted,
            namesGroup: self.isOn && switches.contains { !$0.isRollout }
        )
        // They are stated even if the flag has them today, because a schedule runs later.
        if self.isOn || !self.namesUsers {
            patch.turn(on: self.isOn)
            (wanted.enabled, wanted.status) = (self.isOn, patch.status ?? wanted.status)
        }
        let intent =
            context.store.cluster.format >= FormatLevel.fifth
            ? self.intent(of: switches, from: flag, to: wanted) : nil
        let isMergeable = self.showsRequest(of: switches, from: flag, to: wanted)
        // Only a set that states a list is compared with the edits that come while it waits.
        if !isMergeable || isAlone, wanted != flag || self.isOn {
            patch.targets = wanted.targeting.targets
        }
        let patches = (self.isOn ? flag.reopening : []) + [patch]
        let overrides = Override.changes(
            from: flag.targeting.overrides,
            to: wanted.targeting.overrides
        )
        var commands = overrides.removed.map {
            Command.removeOverride(place, self.key, $0.level, subject: $0.subject)
        }
        commands += overrides.set.map { .setOverride(place, self.key, $0) }
        commands += patches.filter { !$0.isEmpty }.map { .updateFlag(place, self.key, $0) }
        // An "off" that changes nothing is still compared with the changes that wait, and can matter by its time.
        if commands.isEmpty, !self.terms.waits || intent != nil && !self.terms.at.isEmpty {
            patch.targets = flag.targeting.targets
            commands = [.updateFlag(place, self.key, patch)]
        }
        // Nothing that a colleague does at the same time keeps a flag from being turned off.
        let basis = self.isOn || self.namesUsers ? flag.revision : self.terms.basedOn
        var draft = ChangeDraft(
            commands.map { WriteRequest(command: $0, basedOn: basis) },
            source: ChangeSet.switchSource
        )
        draft.isMergeable = isMergeable && context.store.cluster.format >= FormatLevel.fifth
        draft.intent = intent
        if let intent, wanted == flag, !self.terms.waits,
            present.isNewDecision(intent, about: flag, in: place)
        {
            draft.confirmation = commands.map { ChangePart($0) }
        }
        if commands.isEmpty, !self.terms.at.isEmpty {
            draft.warnings.append(.nothingScheduled(self.key))
        }
        guard !self.removesException else {
            draft.summary = wording.summary(
                removing: switches,
                results,
                isLater: self.terms.isLater
            )
            return draft
        }
        draft.turnsOff = !self.isOn
        draft.summary = wording.summary(
            of: wanted,
            by: switches,
            results,
            isExclusive: self.isExclusive,
            isLater: self.terms.isLater
        )
        draft.warnings += try self.warnings(
            about: switches,
            as: intent,
            results,
            leaving: wanted,
            wording,
            present
        )
        draft.reminders = self.reminders(
            about: switches,
            as: intent,
            leaving: wanted,
            wording,
            present
        )
        return draft
    }

    /// Whether the difference between two flags shows all that it asks for, which is all that a merge can keep.
    ///
    /// An ID that is on already does not count: a later exception for it stays.
    private func showsRequest(of switches: [FlagSwitch], from flag: Flag, to wanted: Flag) -> Bool {
        guard !self.isExclusive else { return false }
        guard !self.removesException, !switches.isEmpty else { return true }
        let (old, new) = (FlagShares(flag), FlagShares(wanted))
        return switches.allSatisfy { one in
            guard self.isOn else { return !one.conditions.contains(where: old.excepts) }
            return one.listedLevel != nil
                || old.excepts(one.group.condition) && one.group.share == .all
                || old.share(of: one.group.condition) != new.share(of: one.group.condition)
        }
    }

    /// States a share together with its groups, so that a proposal or a schedule stops if others change those.
    private static func patch(
        from flag: Flag,
        to wanted: Flag,
        namesGroup: Bool
    ) throws(Status) -> FlagPatch {
        var patch: FlagPatch
        do throws(FlagsError) {
            patch = try FlagPatch(from: flag.definition, to: wanted.definition)
        } catch {
            throw .invalid(error.phrase)
        }
        guard wanted.release == nil,
            !patch.fields.isDisjoint(with: Flag.conditionFields.union([.rollout])),
            namesGroup || FlagGroups(wanted).ownRules != wanted.targeting.rules
        else { return patch }
        (patch.rollout, patch.rules) = (wanted.rollout, wanted.targeting.rules)
        (patch.plans, patch.roles) = (wanted.audience.plans, wanted.audience.roles)
        (patch.companies, patch.regions) = (wanted.audience.companies, wanted.audience.regions)
        return patch
    }

    /// The key in a suggested command, with the confirmation that it needs.
    private var arguments: String {
        "\(self.key)\(self.isAfterRollback ? " --after-rollback" : "")"
    }

    /// The switches for its listed users and for its group, with IDs in place of names.
    private func switches(
        on flag: Flag,
        naming directory: NameDirectory,
        _ store: FlagStore
    ) throws(Status) -> [FlagSwitch] {
        guard self.isOn || self.rollout == nil && !self.isExclusive else {
            throw .invalid(.offTakesNoShare)
        }
        guard !self.removesException || !self.isOn && self.namesUsers else {
            throw .invalid(.exceptionOfWhom)
        }
        guard !self.isForEverybody || !self.namesUsers else { throw .invalid(.everybodyOrSome) }
        guard !self.isExclusive || self.namesUsers || self.isForEverybody || self.rollout != nil
        else {
            throw .invalid(.onlyForWhom)
        }
        let audience = Audience(
            plans: self.plans,
            roles: self.roles,
            companies: self.companies,
            regions: self.regions
        )
        let users = [Clause(attribute: Flag.targetingKeyName, .isIn, self.users.map(Value.string))]
        var condition = audience.clauses
        guard (users + condition).allSatisfy({ $0.listedField != nil }) else {
            throw .invalid(.emptyID)
        }
        do throws(FlagsError) {
            if !self.condition.isEmpty { condition += try [Clause](text: self.condition) }
        } catch {
            throw .invalid(.invalidCondition(error.phrase))
        }
        guard self.condition.isEmpty || !condition.isEmpty else { throw .invalid(.everybodyOrSome) }
        for index in condition.indices {
            if condition[index].comparison == .isIn {
                condition[index].replaceNames { directory.ids(for: $1, $0) }
                for (kind, texts) in self.removesException ? [:] : condition[index].namedValues {
                    try directory.refuseSharedNames(among: texts.sorted(), kind)
                }
            }
            var seen: Set<Value> = []
            condition[index].values.removeAll { !seen.insert($0).inserted }
        }
        var switches =
            self.users.isEmpty
            ? [] : [FlagSwitch(isOn: self.isOn, group: UserGroup(users, at: .all))]
        if !condition.isEmpty || self.isOn && self.isForEverybody {
            let plans = condition.filter { $0.listedField == "company" }.flatMap(\.texts).map {
                store.company($0, of: self.organization)?.plan ?? ""
            }
            let group = UserGroup(condition.simplified, at: self.rollout ?? .all)
            switches.append(
                FlagSwitch(
                    isOn: self.isOn,
                    group: group,
                    plans: plans.isEmpty || plans.contains("") ? nil : Set(plans)
                )
            )
        } else if let share = self.rollout {
            // Beside users, these two can be read as their share, and would change everybody.
            guard self.users.isEmpty || ![.none, .all].contains(share) else {
                throw .invalid(.shareOfWhom(share))
            }
            switches.append(FlagSwitch(rolloutOf: flag, to: share))
        }
        return switches
    }

    private func results(
        of switches: [FlagSwitch],
        on flag: Flag,
        _ wording: SwitchWording
    ) throws(Status) -> [FlagSwitch.Result] {
        var results: [FlagSwitch.Result] = []
        do throws(FlagSwitch.Obstacle) {
            for one in switches {
                let last = results.last?.flag ?? flag
                results.append(
                    self.removesException ? try one.removed(from: last) : try one.applied(to: last)
                )
            }
        } catch {
            throw Self.refusal(wording.refusal(error))
        }
        return results
    }

    /// The results for a flag that is off; those whom it was for before are not named now, and must not get it.
    private func results(
        of switches: [FlagSwitch],
        aloneOn flag: Flag,
        in place: EnvironmentID,
        _ wording: SwitchWording,
        _ context: PlanningContext
    ) throws(Status) -> [FlagSwitch.Result] {
        let results = try self.results(
            of: switches,
            on: flag.withoutGroups(everything: false),
            wording
        )
        let alone = try self.results(
            of: switches,
            on: flag.withoutGroups(everything: true),
            wording
        )
        let groups = [results, alone].map {
            Set(
                $0.last?.flag.recipientRows.flatMap(\.singles).filter { !$0.isException }.map(
                    \.group
                ) ?? []
            )
        }
        // The store refuses other users for a completed flag, and names the way out.
        guard groups[0] == groups[1] || flag.status == .completed else {
            let restored = try? self.start(from: flag, for: [], in: place, wording, context)
            let command = (self.terms.at.isEmpty ? Phrase.runOnFirst : .scheduleOnFirst)(
                self.arguments + (restored == nil ? " 100%" : ""),
                place
            )
            let result =
                restored ?? (try? FlagSwitch(rolloutOf: flag, to: .all).applied(to: flag))?.flag
            throw Self.refusal(
                (self.terms.at.isEmpty ? Phrase.alsoForOthers : .alsoForOthersThen)(
                    self.key,
                    wording.recipients(whenOn: restored ?? flag),
                    result == nil ? Phrase.editFlagFirst : command,
                    Phrase.addOnly
                )
            )
        }
        return results
    }

    /// Refuses other groups than those that a running release raises, or that an experiment divides.
    private static func checkControl(of flag: Flag, over wanted: Flag) throws(Status) {
        guard flag.isControlled else { return }
        let (old, new) = (FlagGroups(flag), FlagGroups(wanted))
        let added = new.others.filter { group in
            !old.others.contains { $0.condition.isSame(as: group.condition) }
        }
        if let id = flag.release,
            new.main != old.main
                || added.contains(where: {
                    $0.share < .all && !$0.condition.implies(new.main.condition)
                })
        {
            throw Self.refusal(.releaseRuns(id, flag.key))
        }
        if let id = flag.experiment, !added.isEmpty {
            throw Self.refusal(.experimentRuns(id, flag.key))
        }
    }

    /// The flag to which the named users are added; without any, the flag with its last users.
    private func start(
        from flag: Flag,
        for switches: [FlagSwitch],
        in place: EnvironmentID,
        _ wording: SwitchWording,
        _ context: PlanningContext
    ) throws(Status) -> Flag {
        func history() throws(Status) -> HistoryPage? {
            try Status.reading { () throws(LedgerError) in
                try context.ledger?.history(place, self.key, limit: Self.historyRowsMax)
            }
        }
        guard flag.status != .rolledBack || self.isAfterRollback else {
            let row = try history()?.rows.first { $0.before?.status != .rolledBack }
            throw Self.refusal(wording.rollback(row))
        }
        guard switches.isEmpty else {
            guard self.isExclusive else { return flag }
            do throws(FlagSwitch.Obstacle) {
                return try flag.withoutUsers(
                    for: switches.map(\.group),
                    keepsLimit: !self.namesUsers
                )
            } catch {
                throw Self.refusal(wording.refusal(error))
            }
        }
        guard flag.rollout == .none, !flag.isServing || !flag.isForAnybody else { return flag }
        if try context.ledger?.isRolloutReverted(of: flag, in: place, context.store) == true {
            guard !flag.isForAnybody else { return flag }
            throw Self.refusal(.onForWhom(self.key, self.arguments, place))
        }
        var start = flag
        let page = try history()
        let past = try context.ledger?.lastServed(flag, in: place, among: page?.rows ?? [])
        if let restored = past.flatMap(flag.restoringShares) {
            start = restored
        } else if !flag.isForAnybody || flag.status == .rolledBack && past?.rollout ?? .none > .none
        {
            guard past == nil, page?.hasMore == false, page?.isPruned == false else {
                let hasGroup = !FlagGroups(flag).groups[0].condition.isEmpty
                throw Self.refusal(
                    (hasGroup ? Phrase.onForGroup : .onForWhom)(self.key, self.arguments, place)
                )
            }
            start.moveRollout(to: .all)
        }
        return start
    }

    private static func refusal(_ message: Phrase) -> Status {
        Status(Refusal(code: .illegalTransition, message: message))
    }
}
