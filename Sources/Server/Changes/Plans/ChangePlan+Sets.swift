internal import Advice
package import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Merging
internal import Service

extension ChangePlan {
    /// Plans a change set; throws the refusal of the first change that would fail.
    package init(
        _ draft: ChangeDraft,
        of organization: String,
        _ terms: ChangeTerms,
        in context: PlanningContext
    ) throws(Status) {
        var draft = draft
        let author =
            draft.isComparison
            ? Caller(actor: context.caller.actor, authority: .platform) : context.caller
        let asking = WriteRequest(
            command: .openSession,
            reason: terms.reason,
            isProposal: terms.isProposal
        ).stamp(after: context.store, by: author, at: context.now)
        let schedule = try ScheduledTime(terms.at, of: organization, in: context)
        let succession = context.store.succession(
            of: draft.replaces,
            in: organization,
            by: draft.patch + draft.writes.map(\.part),
            at: schedule?.time,
            isProposal: terms.isProposal
        )
        let present = context.shared
        let (context, stopped) = try context.replacing(
            draft.replaces,
            keepsDependents: succession != nil,
            of: organization,
            asking
        )
        try Status.refusing { () throws(Refusal) in
            try FlagStore.checkSize(parts: draft.writes.count, bytes: 0)
        }
        var writes = draft.writes.combiningOverrides()
        let outlook = try schedule?.outlook(
            for: draft.patch + writes.map { ChangePart($0.write.command) },
            of: organization,
            in: context
        )
        // Whole lists would replace the results of a schedule that became possible again.
        let isSwitch =
            draft.source == ChangeSet.switchSource
            && draft.writes.contains(where: \.command.statesLists)
        if let skipped = try isSwitch
            ? outlook?.warnings.first
            : context.skippedSchedule(replacedBy: draft, terms, of: organization)
        {
            throw Status(Refusal(code: .illegalTransition, message: .settleScheduleFirst(skipped)))
        }
        self.init(of: organization, from: outlook ?? Outlook(context.shared))
        if !draft.patch.isEmpty {
            draft.writes = try context.advising { [before = self.before] () throws(Refusal) in
                try before.resolved(draft.patch).map(WriteRequest.init)
            }
            (writes, self.patch) = (draft.writes.combiningOverrides(), draft.patch)
        }
        self.isAtomic = true
        self.source = draft.source
        self.undoes = draft.undoes
        self.sourceName = draft.sourceName
        (self.isMergeable, self.intent) = (draft.isMergeable, draft.intent)
        (self.replaces, self.succession) = (draft.replaces, succession)
        if draft.replaces != .zero { self.replacedState = present }
        (self.summary, self.confirmation) = (draft.summary, draft.confirmation)
        self.turnsOff = draft.turnsOff
        self.conflicts = stopped
        self.at = schedule?.time
        if let at, let part = draft.writes.first?.part, let place = part.place {
            let key = FlagKey(part.object.subject)
            if self.intent?.addsUsers == true,
                self.before.flag(place, key)?.flag.hasEnded(at: at) == true
            {
                throw Status(Refusal(code: .illegalTransition, message: .endedForSwitch(key)))
            }
            if draft.source.isEmpty, draft.writes.count == 1, part.command.onlyDisables,
                context.store.cluster.format >= FormatLevel.fifth
            {
                self.intent = SwitchIntent(isOn: false)
            }
        }
        self.warn(draft.warnings)
        self.warnOfEarlierSets(in: context)

        let stamp = context.store.proposing(with: asking)
        var run = ChangeSetRun(
            draft.writes.count,
            of: organization,
            source: draft.source,
            on: self.before,
            stamp
        )
        var changed: Set<ChangedObject> = []
        var patterns = draft.repeatsOneObject ? .unlimited : PatternBudget(changes: writes.count)
        for (write, count) in writes {
            var write = try self.complete(write, for: run, &patterns, in: context)
            // Neither its own earlier parts are changes by somebody else, nor the schedules on which a file was planned.
            if changed.contains(write.part.object) || self.followsSchedules && !self.source.isEmpty
            {
                write.basedOn = nil
            }
            if self.followsSchedules { try write.checkBasis(in: context.store) }
            let rights = self.inspect(
                write,
                on: run.store,
                isOneOfMany: draft.writes.count > 1,
                in: context
            )
            // After earlier schedules, the check of the submission compares revisions.
            let part =
                self.followsSchedules
                ? self.outlook.rebased(write.part, source: self.source) : write.part
            let effects = try context.advising(on: part.command) { () throws(Refusal) in
                try run.apply(part)
            }
            run.skip(count - 1)
            // A scheduled change can matter by then, although it changes nothing today.
            guard !effects.isEmpty || self.at != nil else { continue }
            changed.insert(part.object)
            self.add(write, effects, needing: rights)
        }

        // The state machine asks for no right where nothing changes, but such a decision overrules others.
        if self.effects.isEmpty, self.at == nil,
            let place = (draft.confirmation.first ?? draft.writes.first?.part)?.place,
            !author.authority.permits(.release, in: place)
        {
            (self.confirmation, self.intent) = ([], nil)
        }
        try context.checkStarts(in: self.effects, from: self.before, to: run.store)
        self.environmentToAsk = run.environmentToAsk
        self.at = schedule?.time(repeating: self.parts, of: organization, in: context)
        if self.followsSchedules, let at, let home {
            try context.advising { () throws(Refusal) in
                try context.store.checkSubmission(of: self.parts, at: at, in: home, stamp)
            }
        }
        let growth = self.growth(isProposal: terms.isProposal)
        try context.node.admission.admit(growth, in: context.store)
        self.budgetWarnings = context.node.admission.warnings(about: growth, in: context.store)
        if self.effects.isEmpty, self.followsSchedules { self.warn([.alreadySoThen]) }
        if let at, let expiry = context.caller.expiresAt, expiry <= at, !context.caller.isMember {
            self.warn([.tokenExpiresFirst(context.scheduledTime(expiry, of: organization))])
        }
        self.conclude(
            draft.writes.map(\.part),
            leaving: run.store,
            proposer: terms.isProposal ? context.caller.actor : nil,
            reminders: draft.reminders,
            // The author of a file learns of the losses in all its flags.
            flagsMax: draft.source == FilePlan.source ? .max : ChangeImpact.flagsMax,
            in: context
        )
        if terms.isProposal { self.checkApprovers(in: context) }
    }

    /// Whether the plan starts from the results of earlier schedules.
    package var followsSchedules: Bool { !self.outlook.sets.isEmpty }

    /// The changed objects that an answer lists.
    func listed(_ terms: ChangeTerms) -> ArraySlice<ChangedObjects.Item> {
        self.objects.items.prefix(terms.listedCount)
    }

    mutating func warnOfEarlierSets(in context: PlanningContext) {
        self.warn(self.outlook.warnings)
        guard self.outlook.sets.count <= ChangeLimits.earlierSetsNamedMax else {
            return self.warn([.runEarlier(self.outlook.sets.shortList(\.set.id.description))])
        }
        for (set, object) in self.outlook.sets {
            guard let at = set.at else { continue }
            self.warn([
                .runsEarlier(
                    set.id,
                    object.subject,
                    context.scheduledTime(at, of: set.organization)
                )
            ])
        }
    }

    private func complete(
        _ write: WriteRequest,
        for run: ChangeSetRun,
        _ patterns: inout PatternBudget,
        in context: PlanningContext
    ) throws(Status) -> WriteRequest {
        do throws(Status) {
            // Another tenant's records and state must not even be looked at.
            try Status.refusing { () throws(Refusal) in
                try write.part.check(belongsTo: self.organization)
            }
            try write.checkCommand(at: run.store.cluster.format)
            let past = try context.flag(restoredBy: write.command, in: run.store)
            return try write.completed(
                on: run.store,
                node: context.node,
                restoring: past,
                &patterns
            ) ?? write
        } catch {
            throw Status(
                code: error.code,
                message: run.naming(write.part, in: error.phrase),
                detail: error.detail
            )
        }
    }
}

extension ChangeTerms {
    /// Whether the changes are proposed or scheduled.
    var waits: Bool { self.isProposal || !self.at.isEmpty }

    /// The same, or whether they are only planned.
    var isLater: Bool { self.isDryRun || self.waits }

    /// The number of changes that an answer lists at most.
    var listedCount: Int { self.listed == 0 ? ServiceLimits.listedChanges : Int(self.listed) }
}

extension PlanningContext {
    /// The context after a proposal or a schedule was withdrawn, and warnings about those that were planned on it.
    fileprivate func replacing(
        _ id: Revision,
        keepsDependents keeps: Bool,
        of organization: String,
        _ stamp: CommandStamp
    ) throws(Status) -> (PlanningContext, [Phrase]) {
        guard id != .zero else { return (self, []) }
        guard self.store.cluster.format >= FormatLevel.fourth else { throw .formatTooLow }
        var store = self.store
        _ = try self.advising { () throws(Refusal) in
            try store.withdraw(
                id,
                of: organization,
                for: stamp.revision,
                keepsDependents: keeps,
                stamp
            )
        }
        guard !keeps else { return (self.with(store), []) }
        let warnings = self.store.dependentWarnings(
            about: .tenancy(TenancyCommand(kind: .cancelChangeSet(organization, id))),
            to: self.caller.authority
        ) { self.scheduledTime($0, of: organization) }
        return (self.with(store), warnings)
    }

    /// Names an earlier schedule that would fail now, if a draft copies one of its lists without its edits.
    fileprivate func skippedSchedule(
        replacedBy draft: ChangeDraft,
        _ terms: ChangeTerms,
        of organization: String
    ) throws(Status) -> Phrase? {
        guard draft.copiesLists, !terms.at.isEmpty else { return nil }
        let earlier = try self.schedules(before: terms, of: organization, restating: draft.source)
        let own = Claims(of: draft.writes.map(\.part)).joined
        let shared = earlier.compactMap { stored in
            own.sharedObject(with: Claims(of: stored.parts).joined, among: FlagPatch.lists).map {
                (id: stored.set.id, object: $0)
            }
        }.filter { [.flag, .segment].contains($0.object.kind) }
        guard !shared.isEmpty else { return nil }
        let done = Set(try self.outlook(after: earlier, for: nil).sets.map(\.set.id))
        return shared.first { !done.contains($0.id) }.map {
            .replacesSkippedSet($0.id, $0.object.phrase)
        }
    }

    /// The earlier flag that a command restores; `nil` for other commands, and without records.
    fileprivate func flag(restoredBy command: Command, in store: FlagStore) throws(Status) -> Flag?
    {
        guard case .restoreFlag(let environment, let key, _, let past) = command, let ledger else {
            return nil
        }
        try self.demand(.readHistory, in: environment)
        guard past <= store.applied else { throw .notYet(past, store.applied) }
        return try ledger.pastFlag(key, in: environment, asOf: past)
    }
}

extension Command {
    /// Whether it does what `flag off` does for everybody, and no more.
    var onlyDisables: Bool {
        guard case .updateFlag(_, _, let patch) = self else { return false }
        return patch.enabled == false && patch.fields == [.enabled]
    }

    fileprivate var statesLists: Bool {
        guard case .updateFlag(_, _, let patch) = self else { return false }
        return !patch.fields.isDisjoint(with: FlagPatch.lists)
    }

    /// Whether its basis is a revision of its flag, and not of a release or an experiment.
    fileprivate var isBasedOnFlag: Bool {
        switch self {
        case .updateFlag, .archiveFlag, .setOverride, .removeOverride, .startRelease: true
        case .tenancy(let command):
            switch command.kind {
            case .startExperiment, .changeOverrides: true
            default: false
            }
        default: false
        }
    }
}

extension WriteRequest {
    /// Compares its basis with today's object: the log does not get that far if the write needs an earlier schedule.
    fileprivate func checkBasis(in store: FlagStore) throws(Status) {
        guard case let object = self.part.object, let place = self.part.place else { return }
        let isCompared =
            switch object.kind {
            case .flag:
                self.command.isBasedOnFlag || store.flag(place, FlagKey(object.subject)) == nil
            case .segment: store.segment(place, object.subject) == nil
            default: false
            }
        if isCompared { try store.checkBasis(self.basedOn, of: object, in: place.organization) }
    }
}
