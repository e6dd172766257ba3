internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import PeerProtocol
internal import Raft

extension Replica {
    /// The job of `Turn.applyJob` was performed; the next turn takes over its result.
    package mutating func applied(_ job: ApplyJob) {
        guard let index = self.jobs.finish(job), let leader = self.raft.leader,
            leader != self.raft.id
        else { return }
        self.outboxes.add(prepared: index, to: leader)
    }

    /// Applies committed entries, in order, and answers the calls among them.
    mutating func applyBacklog() {
        let before = self.store.applied
        self.finishApplyJob()
        while self.haltReason == nil, self.jobs.committed == nil, let entry = self.backlog.next() {
            let revision = Revision(entry.index.rawValue)
            precondition(
                entry.index.rawValue == self.store.applied.rawValue + self.reserved + 1,
                "entry \(entry.index) follows revision \(self.store.applied)"
            )
            self.compactor.applied(entry)
            if entry.term > self.appliedTerm { self.beginApplying(entry.term) }
            guard !entry.isReservation else {
                self.reserved += 1
                continue
            }
            if self.jobs.settleSpeculation(by: entry) {
                self.configuration.willApply?(self.jobs.committed?.write.name(at: revision))
                self.finishApplyJob()
                continue
            }
            switch entry.kind {
            case .noOp: self.applyNoOp(entry.payload, at: revision)
            case .configuration: self.store.skip(to: revision)
            case .command:
                if let announcement = Announcement(entry) {
                    self.prepare(announcement, at: revision)
                } else {
                    self.applyCommand(entry.payload, at: revision)
                }
            }
            if self.jobs.committed == nil { self.reserved = 0 }
        }
        guard self.store.applied > before else { return }
        self.raft.applied(through: LogIndex(self.store.applied.rawValue))
    }

    /// Takes over the result of another thread, if there is one.
    private mutating func finishApplyJob() {
        guard let (applied, changes) = self.jobs.committed?.result,
            let job = self.jobs.committed.take()
        else { return }
        self.store = job.store
        self.follow(job.write, applied, changes, at: job.revision)
        self.reserved = 0
    }

    private mutating func prepare(_ announcement: Announcement, at revision: Revision) {
        self.store.skip(to: revision)
        let format = self.store.cluster.format
        guard let write = LoggedWrite(announcement.write, format: format, using: self.arena),
            write.raisedFormat == nil
        else { return }
        self.configuration.willApply?(write.name(at: revision))
        self.jobs.speculate(on: announcement, write, self.store)
    }

    private mutating func applyCommand(_ payload: [UInt8], at revision: Revision) {
        guard let write = LoggedWrite(payload, format: self.store.cluster.format, using: self.arena)
        else {
            // Every node reads the same bytes and comes to the same conclusion: nothing changes.
            // What this level does not have the nodes of earlier releases pass over, too.
            self.store.skip(to: revision)
            return
        }
        if let level = write.raisedFormat, level > self.configuration.formatMax {
            self.halt(.olderBuild(level))
            return
        }
        self.configuration.willApply?(write.name(at: revision))
        // Earlier releases neither announce a heavy write, nor mark one that they forward.
        guard !self.configuration.isHeavy(self.store.work(applying: write.request.command)) else {
            return self.jobs.start(write, at: revision, on: self.store)
        }
        let applied = self.store.apply(write, at: revision)
        self.follow(write, applied, applied.changes, at: revision)
    }

    /// Publishes, records and answers a command that the state has applied.
    private mutating func follow(
        _ write: LoggedWrite,
        _ applied: Applied,
        _ changes: [Change],
        at revision: Revision
    ) {
        self.configuration.willApply?(nil)
        let (command, request) = (write.command, write.request)
        if case .cluster = request.command { self.followFormat() }
        if self.changes.isEmpty, changes.count > 1 {
            self.changes = changes
        } else {
            self.changes += changes
        }
        if case .recordUsage = request.command {
            for case .alert(let alert) in applied.effects {
                self.changedOrganizations.insert(alert.environment.organization)
            }
        } else if !applied.effects.isEmpty {
            self.changedOrganizations.insert(request.command.organization)
        }
        self.unrecorded.append(
            AppliedRecord(
                revision: revision,
                applied: applied,
                reserved: self.reserved,
                name: write.name(at: revision)
            )
        )
        guard command.origin == self.configuration.local.id,
            command.incarnation == self.configuration.incarnation
        else { return }
        let call = CallID(command.proposal)
        guard self.pending[call] != nil else { return }
        self.forget(call)
        self.replies.append(Reply(call: call, result: .judged(applied.outcome)))
    }
}
