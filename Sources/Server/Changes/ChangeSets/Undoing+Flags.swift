internal import Advice
internal import BanderaChecksum
internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging
internal import Service

extension Undoing {
    /// Takes back the change of a flag.
    mutating func addFlag(
        _ change: PastChange,
        in environment: EnvironmentID
    ) throws(Status) {
        let last = change.revisions.upperBound
        guard let after = change.after else { throw change.refusal(.undoDeletion) }
        guard
            let present = self.context.store.flag(environment, FlagKey(change.object.subject))?
                .flag,
            present.createdRevision <= last
        else {
            if change.before == nil { return }
            throw change.refusal(.undoRemoved)
        }
        guard let before = change.before else {
            return try self.archive(present, created: try after.object(), change, in: environment)
        }
        let ledger = self.ledger
        let rollback = try Status.reading { () throws(LedgerError) in
            try ledger.rollback(of: present, in: environment, after: last)
        }
        if let rollback {
            throw change.refusal(.undoRolledBack, rollback.actor, rollback.revision.description)
        }
        let members = present.document.fields
        let earlier: Flag = try members.merging(before) { $1 }.object()
        let later: Flag = try members.merging(after) { $1 }.object()
        if earlier.isArchived, !later.isArchived {
            return try self.archive(present, created: later, change, in: environment)
        }
        try self.checkProcesses(earlier, later, present, change)
        if let id = later.release, id == earlier.release, earlier.phase != later.phase {
            try self.addGuardrails(ofRelease: id, change, in: environment)
        }
        var since = LaterChanges(to: present, in: environment, after: change, ledger: ledger)
        var current = present.definition
        var wanted = try since.merge(undoing: earlier, later, in: self.context.store)
        wanted = try self.followingSource(
            present.with(wanted),
            of: present,
            change,
            in: environment
        )
        .definition
        wanted = try self.keepingBlocks(of: present, in: wanted, change, in: environment)
        try since.checkStops(lackingIn: wanted)
        try self.checkAdoptedStops(
            of: present,
            lackingIn: present.with(wanted),
            change,
            in: environment
        )
        try self.checkRepeatedStops(of: present, lackingIn: wanted, change, in: environment)
        if present.isArchived {
            if !later.isArchived, wanted == current { return }
            guard later.isArchived else { throw change.refusal(.undoConflict, "archived") }
            let past = Revision(present.revision.rawValue - 1)
            self.stages[.unarchiveFlags, default: []].append(
                WriteRequest(
                    command: .restoreFlag(environment, present.key, current, from: past),
                    basedOn: present.revision
                )
            )
            // A flag leaves the archive disabled.
            current.enabled = false
        }
        if wanted.status == .draft, [.active, .paused].contains(current.status) {
            wanted.status = current.status
            wanted.enabled = false
            self.warnings.append(.draftNoMore(change.object.phrase))
        }
        var result = present
        result.definition = wanted
        self.reverted[environment, default: [:]][present.key] = result
        self.stages[.updateFlags, default: []] += try wanted.writes(
            from: current,
            at: present.revision,
            in: environment
        )
    }

    /// Refuses to end an "off" that somebody has asked for again, which no row of the history shows.
    private func checkRepeatedStops(
        of present: Flag,
        lackingIn wanted: FlagDefinition,
        _ change: PastChange,
        in environment: EnvironmentID
    ) throws(Status) {
        let result = present.with(wanted)
        let shares = FlagShares(result)
        for set in self.context.store.stops(of: present.key, in: environment)
        where self.follows(change, set) {
            guard let intent = set.intent, present.switched(by: intent) == present,
                let again = result.switched(by: intent),
                again.enabled != result.enabled || FlagShares(again).hasExceptions(beyond: shares)
            else { continue }
            throw change.refusal(.undoRepeatedOff, set.author, set.id.description)
        }
    }

    /// Gives a release the guardrails that it had before the change, if that replaced them.
    private mutating func addGuardrails(
        ofRelease id: Revision,
        _ change: PastChange,
        in environment: EnvironmentID
    ) throws(Status) {
        func same(_ one: ReleasePlan, _ other: ReleasePlan) -> Bool {
            one.guardrails == other.guardrails && one.requireProof == other.requireProof
        }
        guard
            let (before, after) = try change.plans(
                ofRelease: id,
                in: self.organization,
                self.ledger
            ),
            !same(before, after)
        else { return }
        guard let release = self.context.store.release(id, of: self.organization),
            release.isUnfinished, !same(release.plan, before)
        else { return }
        try change.checkUnchanged(same(release.plan, after) ? [] : ["guardrails"])
        let kind = TenancyCommand.Kind.changeGuardrails(
            environment,
            release.flag,
            before.guardrails,
            requireProof: before.requireProof
        )
        self.stages[.restoreGuardrails, default: []].append(
            WriteRequest(command: .tenancy(TenancyCommand(kind: kind)))
        )
    }

    /// Archives a flag that was created, unless somebody changed more than its descriptions since.
    private mutating func archive(
        _ present: Flag,
        created: Flag,
        _ change: PastChange,
        in environment: EnvironmentID
    ) throws(Status) {
        guard !present.isArchived else { return }
        guard present.release == nil else { throw change.refusal(.undoRelease) }
        var since = present.definition.changes(since: created.definition)
        since.subtract([.name, .description, .tags, .owner, .temporaryUntil])
        try change.checkUnchanged(since.inOrder.map(\.rawValue))
        self.stages[.archiveFlags, default: []].append(
            WriteRequest(command: .archiveFlag(environment, present.key), basedOn: present.revision)
        )
    }

    /// Refuses to undo rollbacks, releases and experiments, which have their own ways back.
    private mutating func checkProcesses(
        _ earlier: Flag,
        _ later: Flag,
        _ present: Flag,
        _ change: PastChange
    ) throws(Status) {
        if present.status == .rolledBack, earlier.status != .rolledBack {
            throw change.refusal(.undoRollback)
        }
        guard earlier.release != later.release else {
            if earlier.phase?.experiment != later.phase?.experiment {
                throw change.refusal(.undoExperiment)
            }
            return
        }
        guard present.release == nil else { throw change.refusal(.undoRelease) }
        if let id = later.release,
            self.context.store.release(id, of: self.organization)?.step ?? 0 > 0
        {
            let note = Phrase.laterStepsStay(
                change.object.phrase,
                change.revisions.lowerBound.rawValue - 1
            )
            // A first step that kept the share leaves nothing to undo.
            guard earlier.definition != later.definition else {
                throw Status(Refusal(code: .illegalTransition, message: .nothingUndone(note)))
            }
            self.warnings.append(note)
        }
        if earlier.release != nil { self.warnings.append(.releaseStaysEnded(change.object.phrase)) }
    }
}
