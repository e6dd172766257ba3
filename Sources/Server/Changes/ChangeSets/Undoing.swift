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

/// Collects the writes that take changes back, and keep the later ones.
struct Undoing {
    /// The order of the writes: an object returns before, and goes after, those that refer to it.
    enum Stage: CaseIterable {
        case restorePlans, restoreObjects, unarchiveFlags, updateFlags, restoreGuardrails
        case archiveFlags, removeObjects, removePlans
    }

    /// The members that every change sets.
    static let stamps: Set = [
        "revision", "level", "created_at", "created_by", "updated_at", "updated_by",
    ]

    let context: PlanningContext
    let ledger: Ledger
    let organization: String
    var stages: [Stage: [WriteRequest]] = [:]
    var warnings: [Phrase] = []
    /// The last flag that gets earlier values, as it is and as it will be.
    var reverted: (place: EnvironmentID, flag: Flag, wanted: Flag)?
    /// Those of the organization, once an object has needed them.
    var records: SourceRecords?

    /// The writes in their order, with segments as they are stored.
    func writes() throws(Status) -> [WriteRequest] {
        var stored: [WriteRequest] = []
        for write in Stage.allCases.flatMap({ self.stages[$0] ?? [] }) {
            guard write.part.object.kind == .segment, let place = write.part.place else {
                stored.append(write)
                continue
            }
            do {
                stored += try write.part.divided { self.context.store.segment(place, $0) }
                    .map(WriteRequest.init)
            } catch {
                throw .invalid(error.phrase)
            }
        }
        return stored
    }

    mutating func add(_ change: PastChange) throws(Status) {
        let store = self.context.store
        let id = change.object.subject
        let environment = EnvironmentID(
            organization: self.organization,
            environment: change.object.environment
        )
        let isPlaced = !change.object.environment.isEmpty
        // Refusals tell of the object, so the right to see it comes first.
        try self.context.demand(isPlaced ? .readFlags : .manageTenancy, in: environment)
        switch change.object.kind {
        case .flag: try self.addFlag(change, in: environment)
        case .segment:
            let lookup = { store.segment(environment, $0) }
            let present = lookup(id)?.joined(lookup)
            let change = change.withLists(of: present)
            if let present, try self.addEdit(change, of: present, in: environment) { return }
            try self.add(change, present, present?.revision, .removeSegment(environment, key: id)) {
                .putSegment(environment, $0.definition)
            }
        case .company:
            let present = store.company(id, of: self.organization)
            let removal = Command.removeCompany(self.organization, id)
            try self.add(change, present, present?.revision, removal) { .putCompany($0) }
        case .plan:
            let present = store.plans(of: self.organization).first { $0.id == id }
            let removal = Command.removePlan(self.organization, id)
            try self.add(change, present, present?.revision, removal) { .putPlan($0) }
        case .organization, .environment: self.warnings.append(.notUndone(change.object.phrase))
        }
    }

    /// Takes back the edit of a segment, ID by ID; `false` if it is none, or conflicts with a later one.
    private mutating func addEdit(
        _ change: PastChange,
        of present: Segment,
        in environment: EnvironmentID
    ) throws(Status) -> Bool {
        guard var earlier: Segment = try change.before?.object(),
            var later: Segment = try change.after?.object()
        else { return false }
        // The rows of a long list lack its exclusions, which stay in any case.
        let named = IDSet(earlier.definition.excluded + later.definition.excluded)
        let others = present.definition.excluded.filter { !named.contains($0) }
        earlier.definition.excluded += others
        later.definition.excluded += others
        // They also lack the members whose exclusion has changed.
        let edited = IDSet(
            named.isEmpty ? [] : earlier.definition.included + later.definition.included
        )
        let members = present.definition.included.filter {
            named.contains($0) && !edited.contains($0)
        }
        earlier.definition.included += members
        later.definition.included += members
        let merge = SegmentMerge(
            mine: earlier.definition,
            theirs: present.definition,
            base: later.definition
        )
        guard merge.overlap != .conflict else { return false }
        var wanted = try self.followingSource(merge.merged, of: present.definition, change)
        let confirmations = self.context.store.confirmations(of: present.key, in: environment)
            .filter { self.follows(change, $0) }
        if present.revision > change.revisions.upperBound || !confirmations.isEmpty {
            try self.keepLaterEdits(of: present.definition, in: &wanted, change, confirmations)
        }
        guard wanted != present.definition else { return true }
        for set in confirmations where set.hasConfirmedMore {
            self.warnings.append(
                .undoMayReverse(set.id, change.object.phrase, ChangeSetLimits.confirmedIDsMax)
            )
        }
        self.stages[.restoreObjects, default: []].append(
            WriteRequest(command: .putSegment(environment, wanted), basedOn: present.revision)
        )
        return true
    }

    /// Leaves the IDs as they are that somebody has edited in the same way again: the latest decision holds.
    private mutating func keepLaterEdits(
        of present: SegmentDefinition,
        in wanted: inout SegmentDefinition,
        _ change: PastChange,
        _ confirmations: [ChangeSet]
    ) throws(Status) {
        let lists = [
            (
                ObjectFields.included, \SegmentDefinition.included,
                confirmations.flatMap(\.confirmedIDs)
            ),
            (
                ObjectFields.excluded, \SegmentDefinition.excluded,
                confirmations.flatMap(\.confirmedExclusions)
            ),
        ]
        for (name, list, confirmed) in lists {
            let (old, new) = (present[keyPath: list], wanted[keyPath: list])
            var open = IDSet(old).values.symmetricDifference(IDSet(new).values)
            var kept = open.intersection(IDSet(confirmed).values)
            guard !open.isEmpty else { continue }
            try Status.reading { () throws(LedgerError) in
                try self.ledger.visitChanges(
                    of: change.object,
                    in: self.organization,
                    at: self.context.store.applied,
                    limit: ChangeLimits.objectHistoryRowsMax
                ) { row in
                    guard row.revision > change.revisions.upperBound else { return false }
                    let edited = Set(row.before[name].arrayItems ?? [])
                        .symmetricDifference(row.after[name].arrayItems ?? []).intersection(open)
                    open.subtract(edited)
                    if row.source != UndoRequest.source { kept.formUnion(edited) }
                    return !open.isEmpty
                }
            }
            guard let names = kept.names else { continue }
            let isKept = { (id: String) in kept.contains(.string(id)) }
            wanted[keyPath: list] = new.filter { !isKept($0) } + old.filter(isKept)
            if IDSet(wanted[keyPath: list]).values == IDSet(old).values {
                wanted[keyPath: list] = old
            }
            self.warnings.append(.editedAgain(names, change.object.phrase))
        }
    }

    /// Takes back the change of an object whose rows hold whole documents.
    private mutating func add<Object: Documented>(
        _ change: PastChange,
        _ object: Object?,
        _ revision: Revision?,
        _ removal: Command,
        put: (Object) -> Command
    ) throws(Status) {
        func members(_ object: Object?) -> PastChange.Members {
            object?.document.fields.filter { !Self.stamps.contains($0.key) } ?? [:]
        }
        // Written and read again, equal numbers have one form.
        let earlier: Object? = try change.before?.object()
        let before = members(earlier)
        let after = members(try change.after?.object())
        let present = members(object)
        var merge = ThreeWayMerge(undoing: before, after, in: present)
        guard merge.merged != present || !merge.conflicts.isEmpty else { return }
        guard object != nil || change.after == nil else { throw change.refusal(.undoRemoved) }
        var conflicts = merge.conflicts
        // An object that comes or goes as a whole conflicts with every later change.
        if earlier == nil || change.after == nil {
            conflicts = Set(present.keys).union(after.keys).filter { present[$0] != after[$0] }
        }
        try change.checkUnchanged(conflicts.sorted())
        let isPlan = change.object.kind == .plan
        guard let earlier else {
            self.stages[isPlan ? .removePlans : .removeObjects, default: []]
                .append(WriteRequest(command: removal, basedOn: revision))
            return
        }
        for (name, stamp) in (object ?? earlier).document.fields where Self.stamps.contains(name) {
            merge.merged[name] = stamp
        }
        self.stages[isPlan ? .restorePlans : .restoreObjects, default: []]
            .append(
                WriteRequest(command: put(try merge.merged.object()), basedOn: revision ?? .zero)
            )
    }

    private mutating func addFlag(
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
        try since.checkStops(lackingIn: wanted)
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
        self.reverted = (environment, present, result)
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

    /// Whether a set is a later decision than a change; a command that the caller has only run twice is one decision.
    private func follows(_ change: PastChange, _ set: ChangeSet) -> Bool {
        set.revision > change.revisions.upperBound
            && (set.source != ChangeSet.confirmationSource
                || set.author != self.context.caller.actor)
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

extension PastChange {
    /// A refusal whose first argument is the object.
    func refusal(
        _ phrase: Phrase,
        _ first: some CustomStringConvertible = "",
        _ second: String = ""
    ) -> Status {
        let name: Phrase =
            self.object.environment.isEmpty
            ? self.object.phrase : .objectOf(self.object.phrase, self.object.environment)
        let cause = phrase(name, first, second)
        return Status(Refusal(code: .illegalTransition, message: .nothingUndone(cause)))
    }

    /// Refuses if there are fields that somebody changed since.
    func checkUnchanged(_ fields: [String]) throws(Status) {
        guard fields.isEmpty else {
            throw self.refusal(.undoConflict, Phrase.fieldNames(fields.joined(separator: ", ")))
        }
    }
}
