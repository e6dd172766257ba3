internal import Advice
package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags
internal import Measurement
internal import Service

/// Single writes.
extension ChangesFeature {
    /// Prepares a write without waiting; `nil` if it needs a task, as dry runs and reads of the history do.
    package func prepare(
        _ write: WriteRequest,
        in context: PlanningContext
    ) throws(Status) -> PreparedWrite? {
        switch write.command {
        case .restoreFlag, .cluster: return nil
        default: break
        }
        guard !write.isDryRun, write.command.queries.isEmpty,
            context.store.changeSet(approvedBy: write.command) == nil,
            !write.hasCostlyPlan(in: context.store), !write.isOfLongList(in: context.store)
        else { return nil }
        let work = context.store.work(applying: write.command)
        guard work <= FlagsLimits.loopWorkMax,
            RepeatedStop(write, by: context.caller, in: context.store) == nil
        else {
            return nil
        }
        try self.validate(write, in: context.store)
        let completed = try write.completed(on: context.store, node: context.node)
        let logged = completed ?? write
        try logged.check(in: context)
        let growth = logged.growth(of: context.store)
        let reservation = try context.node.admission.admit(growth, in: context.store)
        let planning = self.addingSignals(to: context)
        return PreparedWrite(completed: completed, work: work, reservation: reservation) {
            PlannedAnswer(to: logged, growth: growth, in: planning)
        }
    }

    func answer(
        _ request: WriteRequest,
        in context: ServiceContext
    ) async throws(Status) -> WriteResponse {
        try self.validate(request, in: context.store)
        if let response = try await self.answer(asChangeSet: request, in: context) {
            return response
        }
        let write = try await self.complete(request, in: context)
        let warnings = try await self.measurement.checkQueries(of: write.command, in: context)
        let store = try await context.host.state()
        let planning = PlanningContext(
            store: store,
            caller: context.caller,
            now: context.host.now,
            on: context.node
        )
        let work = store.work(applying: write.command)
        let plan = { @Sendable () throws(Status) in
            let unread = write.warnings(aboutUnreadIDsIn: store)
            return try self.plan(write, warnings: warnings + unread, in: planning)
        }
        let planned: PlannedAnswer
        // Trying a change set can take long.
        if let set = store.changeSet(approvedBy: write.command) {
            planned = try await context.compute(for: set.organization, plan)
        } else if write.hasCostlyPlan(in: store) || work > FlagsLimits.loopWorkMax {
            planned = try await context.host.compute(write.workload, plan)
        } else {
            planned = try plan()
        }
        let reservation = try await context.admit(planned.growth)
        defer { extendLifetime(reservation) }
        var response = planned.response
        if !write.isDryRun {
            response = planned.response(
                at: try await context.commit(write, work: work, answer: planned.response)
            )
        }
        guard !response.isReplayed, !write.isDryRun, !write.isProposal,
            let stop = RepeatedStop(write, by: context.caller, in: store)
        else { return response }
        let isNew = try await context.host.compute(write.workload) { () throws(Status) in
            stop.isNew(in: planning)
        }
        if isNew { _ = try await context.commit(stop.confirmation(), answer: nil) }
        return response
    }

    /// Makes the write of a long list; `nil` unless that needs a change set.
    private func answer(
        asChangeSet write: WriteRequest,
        in context: ServiceContext
    ) async throws(Status) -> WriteResponse? {
        guard write.isOfLongList(in: context.store),
            context.store.cluster.format >= FormatLevel.events
        else { return nil }
        let owner = write.command.organization
        var terms = ChangeTerms(
            reason: write.reason,
            isDryRun: write.isDryRun,
            isProposal: write.isProposal
        )
        (terms.session, terms.sequence) = (write.session, write.sequence)
        var request = ChangeRequest(organization: owner, changes: [], terms: terms)
        if let answer = request.earlierAnswer(in: context) { return WriteResponse(answer) }
        let planning = PlanningContext(context)
        let (writes, warnings) = try await context.compute(for: owner, isPlan: true) {
            () throws(Status) in
            (try write.divided(in: planning), write.warnings(aboutUnreadIDsIn: planning.store))
        }
        guard let writes else { return nil }
        request.changes = writes
        let preparation = try await request.prepare(in: context)
        var answer = try await self.commit(preparation, in: context) { WriteResponse($0) }
        answer.warnings += warnings.map(\.english)
        return WriteResponse(answer)
    }

    private func validate(_ write: WriteRequest, in store: FlagStore) throws(Status) {
        try write.checkCommand(at: store.cluster.format)
        try write.checkPlannedUnits(in: store, storage: self.measurement.storage)
    }

    /// Adds what no caller is trusted to say: the earlier state of a flag, and the end of a revocation.
    private func complete(
        _ request: WriteRequest,
        in context: ServiceContext
    ) async throws(Status) -> WriteRequest {
        let write = try request.completingRevocation(
            by: context.certificate,
            authorityExpiresAt: self.authorityExpiresAt()
        )
        var flag: Flag?
        if case .restoreFlag(let environment, let key, _, let past) = write.command {
            guard past <= context.store.applied else { throw .notYet(past, context.store.applied) }
            flag = try await context.records(of: environment.organization) {
                ledger throws(Status) in
                try ledger.pastFlag(key, in: environment, asOf: past)
            }
        }
        let complete = { @Sendable [flag] () throws(Status) in
            try write.completed(on: context.store, node: context.node, restoring: flag) ?? write
        }
        guard write.command.hasPatterns || flag?.targeting.rules.hasPatterns == true else {
            return try complete()
        }
        return try await context.host.compute(write.workload, complete)
    }

    /// Checks and plans a completed write.
    private func plan(
        _ write: WriteRequest,
        warnings: [Phrase],
        in context: PlanningContext
    ) throws(Status) -> PlannedAnswer {
        try write.check(in: context)
        // Released clients take every answer to a proposal for its ID.
        if write.isProposal,
            let id = RepeatedStop(write, by: context.caller, in: context.store)?.overruled(
                in: context
            ).first
        {
            throw Status(Refusal(code: .invalid, message: .offNeedsNoProposal(id)))
        }
        var previews: [WritePreview] = []
        if write.isDryRun {
            previews = try write.previews(on: context.store, by: context.caller, at: context.now)
        }
        var planned = PlannedAnswer(
            to: write,
            growth: write.growth(of: context.store),
            in: self.addingSignals(to: context)
        )
        planned.response.previews = previews
        planned.response.warnings += warnings.map(\.english)
        return planned
    }

    private func addingSignals(to context: PlanningContext) -> PlanningContext {
        var context = context
        context.signals = self.measurement.signals
        return context
    }
}

extension WriteResponse {
    fileprivate init(_ set: ChangeResponse) {
        self.init(revision: set.state == ChangeSet.State.proposed.rawValue ? set.id : set.revision)
        (self.warnings, self.effects) = (set.warnings, set.effects)
        (self.rights, self.approvals) = (set.rights, set.approvals)
        guard set.state == ChangeResponse.planned else { return }
        self.previews = set.changes.map {
            WritePreview(kind: $0.kind, subject: $0.subject, before: $0.before, after: $0.after)
        }
    }
}

extension ChangeImpact {
    /// The notes, as answers contain them.
    package var effects: [UserEffect] {
        self.notes.map {
            UserEffect(kind: $0.kind.rawValue, flag: $0.flag, message: $0.text.english)
        }
    }
}

extension Command {
    /// Refuses what only the cluster itself writes.
    fileprivate func checkOrigin() throws(Status) {
        let isOwn: Bool =
            switch self {
            case .recordSchedule, .advanceRelease, .recordUsage: true
            case .cluster(let command): command.isOwn
            case .tenancy(let command):
                switch command.kind {
                case .steer, .stageChanges, .submitChanges, .runChangeSet, .changeResources,
                    .patchSegment:
                    true
                default: false
                }
            default: false
            }
        guard isOwn else { return }
        throw Status(
            code: .permissionDenied,
            message: "only the cluster itself may write this command",
            detail: ErrorDetail(reason: .permissionDenied)
        )
    }
}

extension WriteRequest {
    /// Checks a completed write against the guards and, unless it is a dry run, the quota.
    fileprivate func check(in context: PlanningContext) throws(Status) {
        try self.checkGuards(in: context.store, by: context.caller, at: context.now)
        if !self.isDryRun { try self.checkQuota(in: context.store, now: context.now) }
    }

    /// Whether its plan takes too long for an event loop, however little work the command is.
    fileprivate func hasCostlyPlan(in store: FlagStore) -> Bool {
        self.needsForecast(in: store) || self.command.hasCostlyWarnings
    }

    fileprivate func growth(of store: FlagStore) -> Growth {
        var growth = store.growth(by: self.command)
        growth.waits = self.isProposal
        return growth
    }

    /// Whether a plan can find more than the warnings about the command; frequent writes stay cheap without one.
    func needsPlan(in store: FlagStore) -> Bool {
        if self.isDryRun || self.isProposal { return true }
        if case .putCompany = self.command, SpellingCheck([self.command]) != nil { return true }
        let organization = self.command.organization
        guard store.hasWaitingChanges(in: organization) else { return false }
        guard case .updateFlag = self.command else { return true }
        return store.hasWaitingChanges(in: organization, about: self.part.object)
    }

    /// Whether its plan tries the changes that wait, which takes too long for an event loop.
    ///
    /// An emergency waits for no thread.
    private func needsForecast(in store: FlagStore) -> Bool {
        store.hasWaitingChanges(in: self.command.organization)
            && (!self.command.isUrgent || self.command.isRestore)
            && (self.command.mayAffectUsers || self.needsPlan(in: store))
    }

    /// Refuses commands that no caller may send, or not at this format level.
    package func checkCommand(at format: UInt32) throws(Status) {
        try self.command.checkOrigin()
        try self.command.checkNames()
        try self.checkFormat(format)
        // Nothing is overwritten by what must not exist yet.
        guard self.basedOn ?? .zero == .zero || self.command.takesBasis else {
            throw .invalid(.commandTakesNoBasis)
        }
    }

    /// The threads on which it is prepared, if not on the event loop.
    ///
    /// An organization's writes are prepared there one after the other.
    fileprivate var workload: Workload {
        let organization = self.command.organization
        return self.command.isUrgent ? .rollback(of: organization) : .query(of: organization)
    }
}

extension Command {
    var isRestore: Bool { if case .restoreFlag = self { true } else { false } }

    /// Whether it can be based on a revision, which the state machine then compares with that of its object.
    fileprivate var takesBasis: Bool {
        switch self {
        case .putOrganization, .putEnvironment, .putPlan, .putCompany, .removePlan, .removeCompany,
            .putMember, .removeMember, .revokeToken, .putSegment, .removeSegment,
            .updateFlag, .archiveFlag, .restoreFlag, .setOverride, .removeOverride,
            .startRelease, .controlRelease:
            return true
        // Nothing that changed meanwhile is a reason to refuse it.
        case .emergencyRollback: return true
        case .tenancy(let command):
            switch command.kind {
            case .deleteFlag, .removeEnvironment, .removeOrganization, .signOutMember,
                .decideProposal, .startExperiment, .stopExperiment, .changeGuardrails, .putCodeScan,
                .removeCodeScan, .changeOverrides:
                return true
            default: return false
            }
        default: return false
        }
    }

    /// Warnings about expressions compile the stored ones too, and those about a token read all subscribers.
    fileprivate var hasCostlyWarnings: Bool {
        if case .revokeToken = self { true } else { self.hasPatterns }
    }
}
