internal import Advice
internal import BanderaClientProtocol
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service
internal import TimeZones

/// All differences between files and the state.
struct FileDifferences: Sendable {
    let plan: FilePlan
    let owner: String
    /// Those of its stored objects; empty if the files overwrite.
    let changes: [ObjectChange]
    /// The report of an import.
    let report: [String]
    let protected: ProtectedChanges
}

/// The differences between files and the state, divided into changes and drift.
struct FileComparison: Sendable {
    let plan: FilePlan
    let source: NamedSource?
    private let owner: String
    /// The refusal of flags that would pass the stops of a segment or their own limits, and of an old job.
    private let bypass: FileFailure?
    /// The searches for changes that others made after an export.
    private let searches: [HistorySearch]
    private var withdrawn = WithdrawnIDs()
    /// The answer that follows from the files alone.
    private var answer: ChangeResponse
    /// As in `ChangeDraft`.
    private var reminders: [Revision: Phrase] = [:]

    init(
        _ all: FileDifferences,
        protected found: Protection,
        in context: PlanningContext
    ) throws(Status) {
        let whole = all.plan.joining(found.causes, of: all.owner)
        var source = try NamedSource(
            of: all.plan,
            owner: all.owner,
            protected: whole,
            earlyAccess: found.earlyAccess,
            in: context
        )
        let (causes, merged) = (source?.merge.causes ?? whole, source?.merge.merged ?? [:])
        let drift = FileDrift.list(causes, of: all.owner)
        let protected = source.map { found.leaving(to: $0.merge) } ?? found
        let reasons = found.offs.adding(
            found.scheduledEdits(in: all.changes.filter { causes[$0.object.shown] != nil }).shown
        )
        let plan = try Status.declaring { () throws(FileFailure) in
            try all.plan.keeping([all.owner: drift], merged: merged, reasons: reasons) {
                step,
                flag in
                let object = step.change.object
                let left = (causes[object] ?? [:]).filter { $0.value != .merged }
                let kept = FieldSet(left.keys.compactMap(ObjectFields.field))
                let lists =
                    merged[object] == nil
                    ? protected.amend(&flag, of: object, kept: kept, ignored: step.ignored)
                    : protected.amend(merged: &flag, of: object)
                let blocks = protected.addExceptions(to: &flag, of: object)
                return FileDrift.list(
                    [object: lists.merging(blocks) { own, _ in own }],
                    of: all.owner
                )
            } amendSegment: { step, segment in
                let object = step.change.object
                let lists = protected.amend(&segment, in: object.environment)
                return FileDrift.list([object: lists], of: all.owner)
            }
        }
        try source?.amendSchedules(after: plan, in: context)
        self.plan = plan
        let time = try ScheduledTime(plan.request.terms.at, of: all.owner, in: context)?.time
        let undone = causes.mapValues { $0.filter(\.value.isRollback) }.filter { !$1.isEmpty }
        lazy var written = plan.steps.flatMap(\.stored).map(\.change)
        lazy var edits = EnvironmentEdit.all(by: written, of: all.owner, in: context.store)
        self.bypass =
            source?.repetitionFailure ?? protected.failure(of: edits)
            ?? LaunchLimits(in: all.changes, of: all.owner, in: context)
            .failure(of: plan.steps.map(\.change), at: time, held: undone, found.awaited)
            ?? ScheduledGains.failure(
                of: plan.request.overwrites ? [] : edits,
                of: all.owner,
                at: time,
                in: context
            )
        self.source = source
        self.owner = all.owner
        let (actor, cluster) = (context.caller.actor, context.readableCluster)
        let (known, exported) = (source?.merge.known ?? [], source?.merge.newlyExported ?? [])
        self.searches =
            all.plan.searches(by: actor, in: cluster) {
                // A source prunes only its own objects.
                !known.contains($0) && causes[$0]?[ObjectFields.existence] != .unchanged
            }
            + (exported.isEmpty
                ? [] : plan.searches(by: actor, in: cluster, where: exported.contains))
        self.answer = ChangeResponse(
            revision: context.store.applied,
            state: self.plan.steps.isEmpty ? ChangeResponse.unchanged : ChangeResponse.planned
        )
        if let source, !plan.request.overwrites {
            self.withdrawn = WithdrawnIDs(
                by: written,
                from: source.name,
                of: all.owner,
                in: context.store
            )
        }
        if !plan.request.comparesOnly { try self.checkStops() }
        let doubts = source == nil ? found.warnings(aboutWriting: plan.changedObjects) : []
        self.describe(after: all.report + doubts, in: context)
    }

    /// The changes.
    var draft: ChangeDraft {
        var draft = ChangeDraft(
            self.plan.steps.flatMap(\.writes),
            source: FilePlan.source,
            copiesLists: true
        )
        draft.sourceName = self.source?.name ?? ""
        draft.replaces = self.source?.replaced ?? .zero
        draft.reminders = self.reminders
        draft.isComparison = self.plan.request.comparesOnly
        return draft
    }

    /// Searches the history for the edits of others that the files would take back, and then plans a change set.
    func prepare(
        _ planning: PlanningContext,
        in context: ServiceContext
    ) async throws(Status) -> Preparation {
        guard !self.plan.request.comparesOnly else {
            guard !self.plan.steps.isEmpty else { return .answered(self.answer) }
            let answer = try await context.compute(for: self.owner, isPlan: true) {
                self.comparison(in: planning)
            }
            guard self.readsHistory else { return .answered(answer) }
            return try await context.records(of: self.owner) { ledger in
                .answered(self.foretelling(in: answer, ledger, planning))
            }
        }
        if self.readsHistory {
            try await context.records(of: self.owner) { ledger throws(Status) in
                try self.search(ledger, in: planning)
            }
        }
        let amended = try self.source?.withoutSchedules(planning) ?? planning
        guard !self.plan.steps.isEmpty else { return .answered(self.answer) }
        return try await context.compute(for: self.owner, isPlan: true) { () throws(Status) in
            .planned(try self.changeSet(in: amended))
        }
    }

    /// Refuses steps that end an "off" which drift cannot keep.
    private func checkStops() throws(Status) {
        try Status.declaring { () throws(FileFailure) in
            try ApplyPlan.checkRollbacks(in: self.plan.steps, from: self.plan.current)
            if let bypass { throw bypass }
        }
    }

    private mutating func describe(after report: [String], in context: PlanningContext) {
        let plan = self.plan
        let ended = self.source?.ended ?? []
        let overruled = self.source?.scheduleWarnings(withdraws: plan.steps.isEmpty, in: context)
        var warnings = report + (overruled ?? []).map(\.english)
        if plan.request.comparesOnly {
            if self.source == nil { warnings += plan.removedOverrides(in: context) }
            self.answer.effects = plan.current.effects(of: plan.steps, now: context.now)
        }
        warnings += plan.supersededSets(of: self.owner, except: ended, in: context)
        if plan.request.terms.at.isEmpty {
            warnings += plan.stoppedSchedules(of: self.owner, in: context).map(\.english)
            let all =
                context.reminders(of: self.owner, removing: plan.ids)
                + (self.source?.offs.reminders ?? [])
                + plan.reversals(of: self.owner, in: context)
                + (self.source?.reminders(
                    besides: Set(plan.changedObjects.map(\.shown)),
                    in: context
                ) ?? [])
            // The end of an overruled schedule can stop others.
            let amended = all.isEmpty ? nil : try? self.source?.withoutSchedules(context)
            self.reminders = Dictionary(all) { first, _ in first }.filter {
                amended?.store.changeSet($0.key, of: self.owner)?.set.conflict == nil
            }
        }
        if plan.steps.isEmpty {
            warnings += self.reminders.sorted { $0.key < $1.key }.map(\.value.english)
            warnings += plan.earlierFiles(of: self.owner, in: context).map(\.english)
        }
        warnings += (self.source?.warnings(aboutWriting: plan.changedObjects) ?? []).map(\.english)
        warnings += plan.warnings + (self.source?.merge.warnings ?? []).map(\.english)
        let shown = warnings.prefix(ChangeLimits.fileWarningsMax)
        let rest = warnings.count - shown.count
        self.answer.counts = Dictionary(grouping: plan.steps) {
            [$0.action.rawValue, $0.difference.kind]
        }
        .sorted { $0.key.lexicographicallyPrecedes($1.key) }
        .map { ChangeTally(action: $0.key[0], kind: $0.key[1], count: .init($0.value.count)) }
        self.answer.changes = plan.steps.prefix(plan.request.terms.listedCount).map(\.change.brief)
        self.answer.warnings = Array(shown) + (rest > 0 ? ["there are \(rest) more warnings"] : [])
        self.answer.drift = Array(
            plan.drift.prefix(min(plan.request.terms.listedCount, ChangeSetLimits.partsMax))
        )
        self.answer.subject = plan.files.merged.subject
    }

    /// The differences with the warnings of their change set, or with its refusal.
    private func comparison(in context: PlanningContext) -> ChangeResponse {
        var answer = self.answer
        do throws(Status) {
            try self.checkStops()
            let amended = (try? self.source?.withoutSchedules(context)) ?? context
            let plan = try ChangePlan(
                self.draft,
                of: self.owner,
                self.plan.request.terms,
                in: amended
            )
            answer.warnings += plan.warnings.map(\.english)
        } catch {
            answer.warnings.append(Self.warning(of: error))
            answer.warnings += self.reminders.sorted { $0.key < $1.key }.map(\.value.english)
            answer.warnings += ApplyWarnings.foreseen(
                about: self.plan.steps,
                from: self.plan.current
            )
        }
        return answer
    }

    private static func warning(of refusal: Status) -> String {
        FilePlan.warning(ofRefusal: String(refusal.message.prefix { $0 != "\n" }))
    }

    /// A comparison with a warning if applying would undo the changes of others, as far as the caller can read them.
    private func foretelling(
        in comparison: ChangeResponse,
        _ ledger: Ledger,
        _ context: PlanningContext
    ) -> ChangeResponse {
        var answer = comparison
        do throws(Status) {
            try self.search(ledger, in: context)
        } catch {
            guard error.code == .failedPrecondition else { return answer }
            answer.warnings.insert(Self.warning(of: error), at: 0)
        }
        return answer
    }

    private var readsHistory: Bool { !self.searches.isEmpty || !self.withdrawn.isEmpty }

    /// Refuses to undo the changes that others made after an export, or to bring back an ID that they took out.
    private func search(_ ledger: Ledger, in context: PlanningContext) throws(Status) {
        try self.withdrawn.check(ledger, in: context.store)
        var room = ChangeLimits.fileHistoryRowsMax
        for var search in self.searches {
            let sets = context.store.changeSets(of: search.next?.organization ?? "")
            while let request = search.next {
                let environment = EnvironmentID(
                    organization: request.organization,
                    environment: request.environment
                )
                try context.demand(.readHistory, in: environment)
                let selection = request.selection(for: context.caller)
                let page = try Status.reading { () throws(LedgerError) in
                    try ledger.audit(selection)
                }
                search.take(page.rows.map { AuditRow($0, changeSet: .zero) }, among: sets)
                room -= max(1, page.rows.count)
                guard room < 0 else { continue }
                throw Status(
                    code: .failedPrecondition,
                    message: "the history after the export is too long to check: export again",
                    detail: ErrorDetail(
                        reason: .unspecified,
                        metadata: [RefusalCause.longHistory.field]
                    )
                )
            }
            try Status.declaring { () throws(FileFailure) in try search.check() }
        }
    }

    /// Plans the steps; the answer lists the objects of the files.
    private func changeSet(in context: PlanningContext) throws(Status) -> PreparedChangeSet {
        let draft = self.draft
        var terms = self.plan.request.terms
        terms.listed = 1
        let plan = try ChangePlan(draft, of: self.owner, terms, in: context)
        var prepared = try PreparedChangeSet(plan, terms)
        // If the plan has left out parts that change nothing, all steps get its last revision.
        let isWhole = plan.writes.count == draft.writes.count
        var end = -1
        let parts = self.plan.steps.prefix(self.answer.changes.count).map { step in
            end += step.commands.count
            return isWhole ? end : plan.writes.count - 1
        }
        prepared.list(self.answer.changes, endingAt: parts)
        prepared.answer.warnings = self.answer.warnings + prepared.answer.warnings
        prepared.answer.subject = self.answer.subject
        prepared.answer.drift = self.answer.drift
        return prepared
    }
}
