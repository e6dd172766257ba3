package import BanderaClientProtocol
package import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
package import Service
internal import TimeZones

/// Compares files with the state, searches the history if they are exports, and then plans a change set.
extension ApplyRequest: ChangeSetRequest {
    /// For previews; only the answer also searches the history after an export.
    package func draft(in context: PlanningContext) throws(Status) -> ChangeDraft {
        let (plan, _) = try self.plan(in: context)
        var draft = ChangeDraft(plan.steps.flatMap(\.writes), source: FilePlan.source)
        draft.warnings = plan.warnings.map(Phrase.untranslated)
        return draft
    }

    package func prepare(in context: ServiceContext) async throws(Status) -> Preparation {
        guard self.comparesOnly || context.store.cluster.format >= FormatLevel.events else {
            throw .formatTooLow
        }
        let planning = PlanningContext(context)
        let scope = context.caller.scope(self.organization) ?? ""
        let found = try await context.compute(for: scope, isPlan: true) { () throws(Status) in
            let (request, report) = try self.translated()
            return try request.compare(in: planning, reporting: report)
        }
        guard !found.steps.isEmpty else { return .answered(found.answer) }
        guard !self.comparesOnly else {
            guard !found.searches.isEmpty else { return .answered(found.answer) }
            return try await context.records(of: found.owner) { ledger in
                .answered(Self.foretelling(found.searches, in: found.answer, ledger, planning))
            }
        }
        if !found.searches.isEmpty {
            try await context.records(of: found.owner) { ledger throws(Status) in
                try Self.run(found.searches, on: ledger, in: planning)
            }
        }
        return try await context.compute(for: found.owner, isPlan: true) { () throws(Status) in
            .planned(try found.changeSet(in: planning))
        }
    }

    private func compare(
        in context: PlanningContext,
        reporting report: [String]
    ) throws(Status) -> FileComparison {
        let (plan, owner) = try self.plan(in: context)
        if !self.comparesOnly {
            try Status.declaring { () throws(FileFailure) in
                try ApplyPlan.checkRollbacks(in: plan.steps, from: plan.current)
            }
        }
        return FileComparison(
            owner: owner,
            terms: self.terms,
            steps: plan.steps,
            searches: plan.searches(by: context.caller.actor, in: context.readableCluster),
            answer: self.comparison(plan, of: owner, after: report, in: context)
        )
    }

    /// The plan of the files, and the organization that they are about.
    private func plan(in context: PlanningContext) throws(Status) -> (FilePlan, String) {
        let files = try Status.declaring { () throws(FileFailure) in
            try DeclarativeFile.parse(self.files, within: .node)
        }
        var desired = try Status.declaring { () throws(FileFailure) in
            try DesiredFiles(files, for: self)
        }
        let owner = try Status.declaring { () throws(FileFailure) in
            try self.owner(of: desired.merged)
        }
        var current = CurrentState()
        if !owner.isEmpty {
            let then = try context.anticipating(self.terms, of: owner, source: FilePlan.source)
            current = try CurrentState(for: desired.merged, of: owner, in: then)
        }
        if !desired.merged.zoned.isEmpty {
            let zones = [owner: try Self.zone(of: owner, desired.merged, in: context)]
            desired = try Status.declaring { () throws(FileFailure) in
                try DesiredFiles(files, for: self, zones: zones)
            }
        }
        let plan = try Status.declaring { () throws(FileFailure) in
            try FilePlan(desired, from: current, for: self)
        }
        return (plan, owner)
    }

    /// The only organization of the files; empty if neither they nor the request name one.
    private func owner(of desired: DesiredState) throws(FileFailure) -> String {
        let owners = Set(desired.owners + [self.organization]).subtracting([""]).sorted()
        guard owners.count <= 1 else {
            throw .invalid(
                "a change set has one organization, but this is about \(owners.joined(separator: ", "))",
                next: "send the files of each organization separately"
            )
        }
        guard desired.places.count <= ChangeLimits.fileEnvironmentsMax else {
            throw .invalid(
                "the files have more than \(ChangeLimits.fileEnvironmentsMax) environments"
            )
        }
        return owners.first ?? ""
    }

    private static func zone(
        of owner: String,
        _ desired: DesiredState,
        in context: PlanningContext
    ) throws(Status) -> TimeZoneRules {
        guard ["", owner].contains(context.caller.authority.organization) else {
            let message = "\(FileTexts.zoneHidden(owner))\nnext: \(FileTexts.nextZoneHidden)"
            throw Status(code: .permissionDenied, message: message)
        }
        guard let name = desired.organizations.first?.timeZone, !name.isEmpty else {
            return try context.zone(of: owner)
        }
        guard let zone = context.timeZone(name) else {
            throw Status(code: .failedPrecondition, message: .timeZoneMissing(name))
        }
        return zone
    }

    /// The answer that follows from the files alone.
    private func comparison(
        _ plan: FilePlan,
        of owner: String,
        after report: [String],
        in context: PlanningContext
    ) -> ChangeResponse {
        // The plan of the change set has exact warnings of its own.
        let foretold =
            self.comparesOnly ? plan.forecast + plan.overlaps(of: owner, in: context) : []
        let warnings =
            report + foretold + plan.supersededSets(of: owner, in: context) + plan.warnings
        let shown = warnings.prefix(ChangeLimits.fileWarningsMax)
        let rest = warnings.count - shown.count
        var answer = ChangeResponse(
            revision: context.store.applied,
            state: plan.steps.isEmpty ? ChangeResponse.unchanged : ChangeResponse.planned
        )
        answer.counts = Dictionary(grouping: plan.steps) {
            [$0.action.rawValue, $0.difference.kind]
        }
        .sorted { $0.key.lexicographicallyPrecedes($1.key) }
        .map { ChangeTally(action: $0.key[0], kind: $0.key[1], count: .init($0.value.count)) }
        answer.changes = plan.steps.prefix(self.terms.listedCount).map(\.change)
        answer.warnings = Array(shown) + (rest > 0 ? ["there are \(rest) more warnings"] : [])
        if self.comparesOnly {
            answer.effects = plan.current.effects(of: plan.steps, now: context.now)
        }
        answer.subject = plan.files.merged.subject
        return answer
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
            let cause = error.message.prefix { $0 != "\n" }
            answer.warnings.insert(FilePlan.warning(ofRefusal: String(cause)), at: 0)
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
                let selection = request.selection(for: context.caller)
                let page = try Status.reading { () throws(LedgerError) in
                    try ledger.audit(selection)
                }
                search.take(page.rows.map { AuditRow($0, changeSet: .zero) })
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
}

/// The differences between files and the state.
private struct FileComparison: Sendable {
    let owner: String
    let terms: ChangeTerms
    let steps: [ApplyStep]
    /// The searches for changes that others made after an export.
    let searches: [HistorySearch]
    /// The answer that follows from the files alone.
    let answer: ChangeResponse

    /// Plans the steps; the answer lists the objects of the files.
    func changeSet(in context: PlanningContext) throws(Status) -> PreparedChangeSet {
        let draft = ChangeDraft(self.steps.flatMap(\.writes), source: FilePlan.source)
        var terms = self.terms
        terms.listed = 1
        let plan = try ChangePlan(draft, of: self.owner, terms, in: context)
        var prepared = try PreparedChangeSet(plan, terms)
        // If the plan has left out parts that change nothing, all steps get its last revision.
        let isWhole = plan.writes.count == draft.writes.count
        var end = -1
        let parts = self.steps.prefix(self.answer.changes.count).map { step in
            end += step.commands.count
            return isWhole ? end : plan.writes.count - 1
        }
        prepared.list(self.answer.changes, endingAt: parts)
        prepared.answer.warnings = self.answer.warnings + prepared.answer.warnings
        prepared.answer.subject = self.answer.subject
        return prepared
    }
}

extension FilePlan {
    /// Warnings about scheduled sets that change the same objects as the files.
    fileprivate func overlaps(of owner: String, in context: PlanningContext) -> [String] {
        let store = context.store
        let changed = self.changedObjects
        return store.schedules(of: owner)
            .compactMap { stored in
                guard let at = stored.set.at,
                    let object = stored.parts.lazy.map(\.object).first(where: changed.contains)
                else { return nil }
                return
                    "change set \(stored.set.id) is scheduled to change \(object.phrase.english) "
                    + "at \(context.scheduledTime(at, of: owner)); a change of the same fields stops it"
            }
    }

    /// Warnings about sets from earlier files that still wait to change what these files leave as it is.
    ///
    /// A commit that is reverted before its approval, for example, must not be applied unnoticed.
    fileprivate func supersededSets(of owner: String, in context: PlanningContext) -> [String] {
        let waiting = context.store.changeSets(of: owner).filter {
            $0.isWaiting && $0.conflict == nil && $0.source == Self.source
        }
        guard !waiting.isEmpty else { return [] }
        let unchanged = self.unchangedObjects
        let changed = self.changedObjects
        let places = Set(self.files.merged.places)
        return waiting.reversed().compactMap { set in
            let part = context.store.changeSet(set.id, of: owner)?.parts.first { part in
                guard case .createFlag = part.command else {
                    return unchanged.contains(part.object)
                }
                // A new flag that the same author's files no longer have.
                return set.author == context.caller.actor && !changed.contains(part.object)
                    && part.place.map(places.contains) == true
            }
            guard let object = part?.object else { return nil }
            let command = set.state == .proposed ? "proposal reject" : "schedule cancel"
            return "change set \(set.id), from other files, still waits to change "
                + "\(object.kind.rawValue) \(object.subject), which these files leave as it is; "
                + "to withdraw it: bandera \(command) \(set.id)"
        }
    }
}
