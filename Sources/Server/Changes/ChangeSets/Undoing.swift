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
    /// The objects of the changes.
    let changed: Set<ChangedObject>
    var stages: [Stage: [WriteRequest]] = [:]
    var warnings: [Phrase] = []
    /// The flags that get earlier values, as they will be.
    var reverted: [EnvironmentID: [FlagKey: Flag]] = [:]
    /// Those of the organization, once an object has needed them.
    var records: SourceRecords?

    private var hasFlags: Bool { self.changed.contains { $0.kind == .flag } }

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
        try self.checkAdoptedStops(of: present.definition, lackingIn: wanted, change)
        for set in confirmations where set.hasConfirmedMore {
            self.warnings.append(.undoMayReverse(set.id, change.object.phrase))
        }
        // Later files can have moved its IDs to another list.
        if change.source == ChangeSet.fileSource, !self.hasFlags,
            self.context.store.flags(reachedFrom: [.segment(present.key)], in: environment).isEmpty
        {
            self.warnings.append(.undoOfUnusedList(change.object.phrase))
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
        // A list that people have edited since keeps nobody from taking back the flags that came with it.
        if earlier == nil, !conflicts.isEmpty, change.object.kind == .segment, self.hasFlags {
            return self.warnings.append(.editedListStays(change.object.phrase))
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

    /// Whether a set is a later decision than a change; a command that the caller has only run twice is one decision.
    func follows(_ change: PastChange, _ set: ChangeSet) -> Bool {
        set.revision > change.revisions.upperBound
            && (set.source != ChangeSet.confirmationSource
                || set.author != self.context.caller.actor)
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
