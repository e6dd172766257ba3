package import BanderaClientProtocol
package import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service
internal import TimeZones

extension ChangesFeature {
    /// Compares files with the state, commits their change set, and records them for their source.
    func answer(
        _ request: ApplyRequest,
        in context: ServiceContext
    ) async throws(Status) -> ChangeResponse {
        guard request.comparesOnly || context.store.cluster.format >= FormatLevel.events else {
            throw .formatTooLow
        }
        try request.checkTerms(in: context.store)
        try request.checkSourceName(at: context.store.cluster.format)
        if request.comparesOnly, !request.differences.isEmpty {
            return try await request.drift(in: context)
        }
        let isRecorded =
            !request.sourceName.isEmpty && !request.comparesOnly && !request.terms.isDryRun
        var answer: ChangeResponse
        var found: FileComparison?
        if let earlier = request.earlierAnswer(in: context) {
            answer = earlier
        } else {
            let comparison = try await request.compare(in: context)
            let planning = request.asJob(PlanningContext(context))
            let preparation = try await comparison.prepare(planning, in: context)
            answer = try await self.commit(preparation, in: context)
            if let replaced = comparison.source?.replaced, replaced != answer.id {
                let warning: Phrase =
                    answer.state == ChangeResponse.unchanged
                    ? .withdrawsProposal : .replacesProposal
                answer.warnings.append(warning(replaced).english)
            }
            found = comparison
        }
        guard isRecorded else { return answer }
        let isUnchanged = answer.state == ChangeResponse.unchanged
        do throws(Status) {
            // An earlier attempt may have ended before it recorded the files.
            if found == nil { found = try await request.compare(in: context) }
            if isUnchanged {
                try await found?.source?.withdraw(reason: request.terms.reason, in: context)
            }
            try await found?.source?.record(&answer, reason: request.terms.reason, in: context)
        } catch {
            guard !isUnchanged else { throw error }
            answer.warnings.append(
                Phrase.sourceNotRecorded(request.sourceName, error.phrase).english
            )
        }
        return answer
    }
}

extension ApplyRequest: ChangeSetRequest {
    package var readsRecords: Bool { true }

    /// For previews; only the answer also searches the history after an export.
    package func draft(in context: PlanningContext) throws(Status) -> ChangeDraft {
        let all = try self.differences(in: context)
        let found = try FileComparison(
            all,
            protected: all.protected.result(reading: context.ledger),
            in: context
        )
        var draft = found.draft
        draft.warnings = found.plan.warnings.map(Phrase.untranslated)
        return draft
    }

    fileprivate func compare(in context: ServiceContext) async throws(Status) -> FileComparison {
        let scope = context.caller.scope(self.organization) ?? ""
        let planning = self.asJob(PlanningContext(context))
        let all = try await context.compute(for: scope, isPlan: true) { () throws(Status) in
            try self.differences(in: planning)
        }
        let protected = try await all.protected.result(in: context)
        return try await context.compute(for: scope, isPlan: true) { () throws(Status) in
            try FileComparison(all, protected: protected, in: planning)
        }
    }

    /// The context of a comparison for a time has the name of the source's job, which replaces its own schedule.
    fileprivate func asJob(_ context: PlanningContext) -> PlanningContext {
        guard self.comparesOnly, !self.sourceName.isEmpty, !self.terms.at.isEmpty,
            let owner = context.caller.scope(self.organization),
            let time = try? ScheduledTime(self.terms.at, of: owner, in: context)?.time,
            case let own = context.store.changeSets(of: owner).filter({
                $0.sourceName == self.sourceName && $0.isWaiting
            }), let last = own.first(where: { $0.at == time }) ?? own.first
        else { return context }
        let caller = Caller(actor: last.author, authority: context.caller.authority)
        return PlanningContext(
            store: context.shared,
            caller: caller,
            now: context.now,
            on: context.node
        )
    }

    /// The drift among the differences that the caller has found.
    fileprivate func drift(in context: ServiceContext) async throws(Status) -> ChangeResponse {
        let planning = PlanningContext(context)
        let owner = context.caller.scope(self.organization) ?? ""
        return try await context.records(of: owner) { ledger throws(Status) in
            let protected = try ProtectedChanges(
                among: self.differences,
                of: owner,
                for: self,
                in: planning
            )
            var answer = ChangeResponse(
                revision: planning.store.applied,
                state: ChangeResponse.planned
            )
            let found = try protected.result(reading: ledger)
            let causes = found.wholeCauses(of: self.differences)
            // The caller keeps the rules that have drift.
            let written = self.differences.filter {
                causes[$0.object]?[Flag.Field.rules.rawValue] == nil
            }
            let rest = self.differences.compactMap { $0.leaving(causes[$0.object] ?? [:]) }
            let time = try ScheduledTime(self.terms.at, of: owner, in: planning)?.time
            let edits = { EnvironmentEdit.all(by: $0, of: owner, in: planning.store) }
            let failure =
                found.failure(of: edits(written))
                ?? LaunchLimits(in: self.differences, of: owner, in: planning)
                .failure(of: rest, at: time, held: causes.shown, found.awaited)
                ?? ScheduledGains.failure(of: edits(rest), of: owner, at: time, in: planning)
            try Status.declaring { () throws(FileFailure) in if let failure { throw failure } }
            answer.warnings = found.warnings(aboutWriting: Set(rest.map(\.object.shown)))
            answer.drift = FileDrift.list(causes, of: owner)
            return answer
        }
    }

    private func differences(in context: PlanningContext) throws(Status) -> FileDifferences {
        let (request, report) = try self.translated()
        let (plan, owner) = try request.plan(in: context)
        let changes =
            self.overwrites ? [] : plan.differences(of: owner, in: context.readableCluster)
        let protected = try ProtectedChanges(
            among: changes,
            ignoringRollout: Set(
                plan.steps.filter { $0.ignored.contains(.rollout) }.map(\.change.object)
            ),
            of: owner,
            for: self,
            in: context
        )
        return FileDifferences(
            plan: plan,
            owner: owner,
            changes: changes,
            report: report,
            protected: protected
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
            let then = try context.anticipating(self.terms, of: owner, restating: FilePlan.source)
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
}

extension ObjectChange {
    /// The difference without the fields that are drift; `nil` if nothing remains.
    fileprivate func leaving(_ causes: [String: DriftCause]) -> ObjectChange? {
        guard causes[ObjectFields.existence] == nil else { return nil }
        guard !causes.isEmpty, self.after != .null else { return self }
        var (rest, fields) = (self, self.after.fields)
        let old = self.before.fields
        for name in causes.keys { fields[name] = old[name] }
        rest.after = .object(of: fields)
        return ObjectFields(self.before).written(by: ObjectFields(rest.after)).isEmpty ? nil : rest
    }
}
