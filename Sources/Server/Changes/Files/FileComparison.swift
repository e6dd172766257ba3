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
    /// The report of an import.
    let report: [String]
    let protected: ProtectedChanges
}

/// The differences between files and the state, divided into changes and drift.
struct FileComparison: Sendable {
    let plan: FilePlan
    let source: NamedSource?
    private let owner: String
    /// The refusal of flags that would pass the stops of a segment, or their own limits.
    private let bypass: FileFailure?
    /// The searches for changes that others made after an export.
    private let searches: [HistorySearch]
    /// The answer that follows from the files alone.
    private var answer: ChangeResponse

    init(
        _ all: FileDifferences,
        protected found: Protection,
        in context: PlanningContext
    ) throws(Status) {
        let whole = all.plan.joining(found.causes, of: all.owner)
        let source = try NamedSource(of: all.plan, owner: all.owner, protected: whole, in: context)
        let (causes, merged) = (source?.merge.causes ?? whole, source?.merge.merged ?? [:])
        let drift = FileDrift.list(causes, of: all.owner)
        let protected = source.map { found.leaving(to: $0.merge) } ?? found
        let plan = try Status.declaring { () throws(FileFailure) in
            try all.plan.keeping([all.owner: drift], merged: merged, stops: found.offs) {
                step,
                flag in
                let object = step.change.object
                let left = (causes[object] ?? [:]).filter { $0.value != .merged }
                let kept = FieldSet(left.keys.compactMap(ObjectFields.field))
                let lists =
                    merged[object] == nil
                    ? protected.amend(&flag, of: object, kept: kept, ignored: step.ignored)
                    : protected.amend(merged: &flag, of: object)
                return FileDrift.list([object: lists], of: all.owner)
            } amendSegment: { step, segment in
                let object = step.change.object
                let lists = protected.amend(&segment, in: object.environment)
                return FileDrift.list([object: lists], of: all.owner)
            }
        }
        self.plan = plan
        let time = try ScheduledTime(plan.request.terms.at, of: all.owner, in: context)?.time
        let later = context.waitingSets(of: all.owner, after: time)[0].filter {
            $0.set.source == FilePlan.source && !plan.request.overwrites
        }
        self.bypass =
            protected.failure(
                of: plan.steps.flatMap(\.stored).map(\.change),
                of: all.owner,
                in: context.store
            )
            ?? plan.failure(ofLaunchesAhead: later, of: all.plan, found.awaited, in: context.store)
            ?? plan.failure(ofLaunchesBesides: causes, of: all.plan, all.owner, in: context.store)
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
        if !plan.request.comparesOnly { try self.checkStops() }
        let doubts = source == nil ? plan.warnings(about: found.doubts) : []
        self.describe(after: all.report + Set(doubts.map(\.english)).sorted(), in: context)
    }

    /// The changes.
    var draft: ChangeDraft {
        var draft = ChangeDraft(self.plan.steps.flatMap(\.writes), source: FilePlan.source)
        draft.sourceName = self.source?.name ?? ""
        draft.replaces = self.source?.replaced ?? .zero
        draft.isComparison = self.plan.request.comparesOnly
        return draft
    }

    /// Searches the history if the files are exports, and then plans a change set.
    func prepare(in context: ServiceContext) async throws(Status) -> Preparation {
        let planning = PlanningContext(context)
        guard !self.plan.request.comparesOnly else {
            guard !self.plan.steps.isEmpty else { return .answered(self.answer) }
            let answer = try await context.compute(for: self.owner, isPlan: true) {
                self.comparison(in: planning)
            }
            guard !self.searches.isEmpty else { return .answered(answer) }
            return try await context.records(of: self.owner) { ledger in
                .answered(Self.foretelling(self.searches, in: answer, ledger, planning))
            }
        }
        if !self.searches.isEmpty {
            try await context.records(of: self.owner) { ledger throws(Status) in
                try Self.run(self.searches, on: ledger, in: planning)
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
        var warnings = report + (self.source?.scheduleWarnings(in: context) ?? []).map(\.english)
        if plan.request.comparesOnly {
            if self.source == nil { warnings += plan.removedOverrides(in: context) }
            self.answer.effects = plan.current.effects(of: plan.steps, now: context.now)
        }
        warnings += plan.supersededSets(of: self.owner, except: ended, in: context)
        if plan.request.terms.at.isEmpty {
            warnings += plan.stoppedSchedules(of: self.owner, in: context).map(\.english)
            warnings += context.reminders(of: self.owner, removing: plan.ids).map(\.english)
            warnings += (self.source?.reminders(in: context) ?? []).map(\.english)
        }
        if plan.steps.isEmpty {
            warnings += plan.earlierFiles(of: self.owner, in: context).map(\.english)
        }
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
    private static func foretelling(
        _ searches: [HistorySearch],
        in comparison: ChangeResponse,
        _ ledger: Ledger,
        _ context: PlanningContext
    ) -> ChangeResponse {
        var answer = comparison
        do throws(Status) {
            try Self.run(searches, on: ledger, in: context)
        } catch {
            guard error.code == .failedPrecondition else { return answer }
            answer.warnings.insert(Self.warning(of: error), at: 0)
        }
        return answer
    }

    /// Refuses to undo the changes that others made after an export.
    private static func run(
        _ searches: [HistorySearch],
        on ledger: Ledger,
        in context: PlanningContext
    ) throws(Status) {
        var room = ChangeLimits.fileHistoryRowsMax
        for var search in searches {
            while let request = search.next {
                let environment = EnvironmentID(
                    organization: request.organization,
                    environment: request.environment
                )
                try context.demand(.readHistory, in: environment)
                let schedules = context.store.changeSets(of: request.organization).filter {
                    $0.state == .applied && $0.at != nil && $0.source != FilePlan.source
                }
                let selection = request.selection(for: context.caller)
                let page = try Status.reading { () throws(LedgerError) in
                    try ledger.audit(selection)
                }
                search.take(page.rows.map { AuditRow($0, changeSet: .zero) }) { revision in
                    schedules.contains { ($0.firstRevision...$0.revision).contains(revision) }
                }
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

extension FilePlan {
    /// Warnings about overrides that the files lack, and that the caller may not remove.
    fileprivate func removedOverrides(in context: PlanningContext) -> [String] {
        self.steps.compactMap { step in
            guard case .removeOverride(let place, _, _, _)? = step.commands.first,
                !context.caller.authority.permits(.overrideBelow, in: place)
            else { return nil }
            return Phrase.filesRemoveOverrides(step.change.object.phrase).english
        }
    }

    /// Warnings about the differences that only a source could decide.
    fileprivate func warnings(about doubts: [ChangedObject: Protection.Doubt]) -> [Phrase] {
        lazy var written = self.changedObjects
        return doubts.compactMap { object, doubt in
            switch doubt {
            case .created(let set, let at, let fields):
                guard object == object.shown else { return nil }
                return .createsOtherwise(
                    set,
                    object.phrase(naming: fields),
                    at.rfc3339,
                    Phrase.cancelCommand(set)
                )
            case .takenBack(let revision, let fields):
                guard written.contains(object.shown) else { return nil }
                return .writesTakenBack(object.shown.phrase(naming: fields), revision)
            }
        }
    }

    /// Names the last schedule of files before these, which keeps its time although they change nothing after it.
    fileprivate func earlierFiles(of owner: String, in context: PlanningContext) -> [Phrase] {
        let objects = self.unchangedObjects
        let earlier = try? context.schedules(
            before: self.request.terms,
            of: owner,
            restating: Self.source
        )
        let last = earlier?.last {
            $0.set.source == Self.source && $0.parts.contains { objects.contains($0.object.shown) }
        }
        guard let set = last?.set, let at = set.at else { return [] }
        return [
            .filesRunEarlier(
                set.id,
                context.scheduledTime(at, of: owner),
                "bandera schedule move \(set.id) --at TIME"
            )
        ]
    }

    /// Warnings about scheduled files that a conflict has stopped, if these change one of their flags before their time.
    fileprivate func stoppedSchedules(of owner: String, in context: PlanningContext) -> [Phrase] {
        guard self.request.sourceName.isEmpty else { return [] }
        let written = self.changedObjects
        return context.store.changeSets(of: owner).compactMap { set in
            guard set.source == Self.source, set.state == .failed, let at = set.at,
                at > context.now,
                let key = set.flags.first(where: { key in
                    set.environments.contains {
                        written.contains(ChangedObject(.flag, key, in: $0))
                    }
                })
            else { return nil }
            return .precedesStoppedFiles(key, set.id, context.scheduledTime(at, of: owner))
        }
    }

    /// Warnings about sets from earlier files that still wait to change what these files leave as it is.
    ///
    /// A commit that is reverted before its approval, for example, must not be applied unnoticed.
    fileprivate func supersededSets(
        of owner: String,
        except ended: [Revision],
        in context: PlanningContext
    ) -> [String] {
        // The files were planned on the results of earlier schedules.
        let earlier = try? context.schedules(
            before: self.request.terms,
            of: owner,
            restating: Self.source
        )
        let left = Set(ended + (earlier ?? []).map(\.set.id))
        let waiting = context.store.changeSets(of: owner).filter {
            $0.isWaiting && $0.conflict == nil && $0.source == Self.source && !left.contains($0.id)
        }
        guard !waiting.isEmpty else { return [] }
        let (unchanged, written) = (self.unchangedObjects, self.changedObjects)
        let changed = written.union(self.drift.map(\.object))
        let places = Set(self.files.merged.places)
        return waiting.reversed().compactMap { set in
            let parts = context.store.changeSet(set.id, of: owner).map { Array($0.parts) } ?? []
            let part = self.current.joining(parts).first { part in
                guard case .createFlag = part.command else {
                    return unchanged.contains(part.object)
                }
                // A new flag that the same author's files no longer have.
                return set.author == context.caller.actor && !changed.contains(part.object)
                    && part.place.map(places.contains) == true
            }
            guard let object = part?.object else { return nil }
            let command = set.state == .proposed ? "proposal reject" : "schedule cancel"
            // The files' changes of its other objects can stop it, and then say so.
            let mayStop = parts.contains { written.contains($0.object) }
            return "change set \(set.id), from earlier files, still waits to change "
                + "\(object.kind.rawValue) \(object.subject), which these files leave as it is"
                + (mayStop ? "" : "; to withdraw it: bandera \(command) \(set.id)")
        }
    }
}
