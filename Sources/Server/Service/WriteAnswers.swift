package import BanderaClientProtocol
package import BanderaWire
package import FlagStore
package import Flags
internal import Ledger
internal import Replica
internal import TimeZones

/// A change: tried on a copy of the state, or handed to the leader.
extension WriteRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<WriteResponse> {
        try self.checkCommand(at: context.store.cluster.format)
        if case .cluster(let command) = self.command,
            case .revokeCertificates(let certificates, let terms) = command.kind
        {
            return try self.answer(revoking: certificates, terms, in: context)
        }
        guard case .restoreFlag(let environment, let key, _, let past) = self.command else {
            return try self.checkedAnswer(in: context)
        }
        // What the flag was is in the records: no caller is trusted to say so.
        guard past <= context.store.applied else { throw .notYet(past, context.store.applied) }
        return .node(
            .restore(self) { ledger throws(Status) in
                try ledger.pastFlag(key, in: environment, asOf: past)
            }
        )
    }

    /// Answers the restoring of a flag, once it is known what the flag was.
    package func answer(
        restoring flag: Flag,
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<WriteResponse> {
        try self.checkedAnswer(in: context, restoring: flag)
    }

    func checkedAnswer(
        in context: ServiceContext,
        restoring flag: Flag? = nil
    ) throws(Status) -> AnswerSource<WriteResponse> {
        try self.checkPlannedUnits(in: context)
        guard let completed = try self.completed(on: context.store, restoring: flag) else {
            return try self.completedAnswer(in: context)
        }
        var context = context
        context.packed = completed.encode()
        return try completed.completedAnswer(in: context)
    }

    private func completedAnswer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<WriteResponse> {
        if !self.command.queries.isEmpty, context.signals != nil, context.queryWarnings == nil {
            return .node(.checkQueries(self, packed: context.packed))
        }
        let (store, caller, now) = (context.store, context.caller, context.now)
        let zone = context.timeZone
        let warnings =
            self.warnings(
                in: store,
                at: now,
                clients: context.clientLevels,
                signals: context.signals
            )
            + (context.queryWarnings ?? []) + self.repetitionWarnings(in: context)
            + self.approverWarnings(in: context)
        // Trying a change set can take long.
        let set = store.changeSet(approvedBy: self.command)
        guard !self.isDryRun else {
            guard let set else {
                return .state(try self.preview(on: store, by: caller, at: now, zone, warnings))
            }
            return .computed(for: set.organization) { () throws(Status) in
                try self.preview(on: store, by: caller, at: now, zone, warnings)
            }
        }
        do throws(Refusal) {
            try store.checkWriteQuota(
                of: self.command,
                session: self.session,
                sequence: self.sequence,
                now: now
            )
        } catch {
            throw Status(error)
        }
        let packed = context.packed
        let work = { @Sendable () -> NodeWork in
            let answer = self.forecast(on: store, by: caller, at: now, zone, warnings)
            return .write(self, packed: packed, answer: answer)
        }
        guard let set else { return .node(work()) }
        return .node(.prepare(for: set.organization) { work() })
    }

    /// The warnings of the write and its effects on users, as far as this node's state tells.
    private func forecast(
        on store: FlagStore,
        by caller: Caller,
        at now: Timestamp,
        _ zone: (String) -> TimeZoneRules?,
        _ warnings: [Phrase]
    ) -> WriteResponse {
        let stamp = self.stamp(after: store, by: caller, at: now)
        let warnings =
            warnings
            + store.waitingWarnings(about: self.command, stamp: stamp) { time in
                store.text(time, of: self.command.organization, zone)
            }
        var answer = WriteResponse(revision: .zero, warnings: warnings.map(\.english))
        guard self.isDryRun || self.command.mayAffectUsers else { return answer }
        let impact = store.impact(of: self.command, stamp: stamp)
        answer.effects = (self.isProposal ? impact.onceApproved : impact).effects
        return answer
    }

    /// Applies the write to a copy of the state, which costs nothing, and says what it changed.
    private func preview(
        on store: FlagStore,
        by caller: Caller,
        at now: Timestamp,
        _ zone: (String) -> TimeZoneRules?,
        _ warnings: [Phrase]
    ) throws(Status) -> WriteResponse {
        var copy = store
        let applied = copy.apply(self.command, stamp: self.stamp(after: store, by: caller, at: now))
        if case .refused(let refusal) = applied.outcome {
            throw Status(refusal, to: caller.authority, in: store)
        }
        var answer = self.forecast(on: store, by: caller, at: now, zone, warnings)
        answer.revision = store.applied
        // The parts of a change set are listed by its plan, which has a limit.
        let isSet = applied.effects.appliedChangeSet != nil
        answer.previews = applied.effects.suffix(isSet ? ServiceLimits.listedChanges : .max)
            .compactMap { WritePreview($0) }
        return answer
    }
}

extension Ledger {
    /// A flag as it was at a revision.
    func pastFlag(
        _ key: FlagKey,
        in environment: EnvironmentID,
        asOf past: Revision
    ) throws(Status) -> Flag {
        let flag = try Status.reading { () throws(LedgerError) in
            try self.flag(environment, key, asOf: past)
        }
        guard let flag else {
            throw Status(code: .notFound, message: .noFlagAtRevision(key, environment, past))
        }
        return flag
    }
}

extension ServiceContext {
    /// Commits resources that a method has checked, in the name of its caller.
    func write(
        _ change: ResourceChange,
        reason: String = "",
        isDryRun: Bool = false
    ) throws(Status) -> AnswerSource<WriteResponse> {
        var write = WriteRequest(change, reason: reason)
        write.isDryRun = isDryRun
        try write.checkFormat(self.store.cluster.format)
        var context = self
        context.packed = write.encode()
        return try write.checkedAnswer(in: context)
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
                case .steer, .stageChanges, .submitChanges, .runChangeSet, .changeResources: true
                default: false
                }
            default: false
            }
        guard isOwn else { return }
        throw Status(
            code: .permissionDenied,
            message: "only the cluster itself may write this command",
            detail: ErrorDetail(reason: "permission_denied")
        )
    }
}

extension WriteRequest {
    /// The write of resources.
    package init(_ change: ResourceChange, reason: String = "") {
        self.init(command: .tenancy(TenancyCommand(kind: .changeResources(change))), reason: reason)
    }

    /// Refuses commands that no caller may send, or not at this format level.
    func checkCommand(at format: UInt32) throws(Status) {
        try self.command.checkOrigin()
        try self.command.checkNames()
        try self.checkFormat(format)
    }

    /// The stamp that the write would get as the next entry of the log.
    func stamp(after store: FlagStore, by caller: Caller, at now: Timestamp) -> CommandStamp {
        let reserved = store.revisionsToReserve(for: self.command, isProposal: self.isProposal)
        return CommandStamp(
            revision: Revision(store.applied.rawValue + UInt64(reserved) + 1),
            time: now,
            actor: caller.actor,
            authority: caller.authority,
            token: caller.token,
            reason: self.reason,
            basedOn: self.basedOn,
            isProposal: self.isProposal
        )
    }

    /// Refuses what nodes of an earlier release would pass over.
    package func checkFormat(_ format: UInt32) throws(Status) {
        guard self.format <= format else { throw .formatTooLow }
    }
}

extension Status {
    /// Some nodes are of an earlier release.
    static let formatTooLow = Status(
        code: .failedPrecondition,
        message: .upgradeNodesFirst,
        detail: ErrorDetail(reason: "FORMAT_LEVEL")
    )
}

extension WritePreview {
    /// What an effect changes for people; `nil` for what is only counted.
    init?(_ effect: Effect) {
        switch effect {
        case .flag(let row):
            self.init(
                kind: "flag",
                subject: row.after.key.rawValue,
                before: row.before?.document ?? .null,
                after: row.after.document
            )
        case .history(let row):
            self.init(
                kind: row.kindName,
                subject: row.subject,
                before: row.before,
                after: row.after
            )
        case .codeScan(let scan):
            let after = scan.summary.document
            self.init(kind: "scan", subject: scan.repository, before: .null, after: after)
        case .codeScanRemoved(let scan):
            let before = scan.summary.document
            self.init(kind: "scan", subject: scan.repository, before: before, after: .null)
        default:
            return nil
        }
    }
}
