internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

/// Plans a change set on a worker thread, and commits it entry by entry, so that other writes go between them.
extension ClientLoop {
    func plan(_ job: PlanningJob, for call: any ServiceCall, _ caller: Caller) {
        let prepare = { @Sendable (ledger: Ledger?) -> Result<PreparedChangeSet, Status> in
            Result { () throws(Status) in try job.prepare(ledger) }
        }
        let proceed = { (result: Result<PreparedChangeSet, Status>) in
            switch result {
            case .success(let prepared):
                self.checkQueries(prepared.queried[...], of: prepared, for: call, caller)
            case .failure(let status):
                if status.code == .permissionDenied {
                    let (method, format) = (job.method.rawValue, self.store.cluster.format)
                    self.surroundings.usage.denied(
                        caller.counted(method, of: job.organization, at: format)
                    )
                }
                if !job.isDryRun { self.countRefusedWrite(status) }
                call.refuse(status)
            }
        }
        guard job.readsRecords else {
            return self.compute(
                call,
                for: job.organization,
                isPlan: true,
                { prepare(nil) },
                then: proceed
            )
        }
        self.readRecords(
            call,
            of: job.organization,
            { ledger, _ in prepare(ledger) },
            then: proceed
        )
    }

    private func checkQueries(
        _ writes: ArraySlice<WriteRequest>,
        of prepared: PreparedChangeSet,
        for call: any ServiceCall,
        _ caller: Caller
    ) {
        guard let write = writes.first else { return self.commit(prepared, for: call, caller) }
        self.checkQueries(of: write, for: call) { warnings in
            var prepared = prepared
            prepared.answer.warnings += warnings.map(\.english)
            self.checkQueries(writes.dropFirst(), of: prepared, for: call, caller)
        }
    }

    private func commit(_ prepared: PreparedChangeSet, for call: any ServiceCall, _ caller: Caller)
    {
        guard let write = prepared.next else {
            let answer = prepared.answer
            guard answer.changes.count > ServiceLimits.listedChanges else {
                return call.answer(answer)
            }
            return self.reply(answer, to: call)
        }
        let pending = PendingCall.changeSet(call) { result in
            var prepared = prepared
            switch result {
            case .success(let revision):
                if !prepared.isStaging { self.metrics.count { $0.writesApplied += 1 } }
                prepared.committed(as: revision, in: self.store)
                self.commit(prepared, for: call, caller)
            case .failure(let status):
                // Whether staging went on does not matter; a submission with an unknown outcome must stay.
                let isUnknown = status.code == .unknown
                if let write = prepared.discarding, prepared.isStaging || !isUnknown,
                    status.code != .unavailable
                {
                    self.submitOwn(write, .background { _ in }, as: caller)
                }
                self.countRefusedWrite(status)
                call.refuse(isUnknown && prepared.isStaging ? .stagingInterrupted : status)
            }
        }
        let claim = prepared.isStaging ? nil : KeyClaim(of: call, answer: prepared.pendingAnswer)
        self.submitOwn(write, pending, as: caller, claim: claim)
    }
}

extension Status {
    fileprivate static let stagingInterrupted = Status(
        code: .unavailable,
        message: .stagingLost,
        detail: ErrorDetail(reason: "NO_LEADER")
    )
}
