internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import PeerProtocol
internal import Raft

extension Replica {
    /// Applies committed entries, in order, and answers the calls among them.
    mutating func apply(_ entries: [Entry], now: Tick) {
        for entry in entries where self.haltReason == nil {
            let revision = Revision(entry.index.rawValue)
            precondition(
                entry.index.rawValue == self.store.applied.rawValue + self.reserved + 1,
                "entry \(entry.index) follows revision \(self.store.applied)"
            )
            self.compactor.applied(entry)
            guard !entry.isReservation else {
                self.reserved += 1
                continue
            }
            defer { self.reserved = 0 }
            switch entry.kind {
            case .noOp: self.applyNoOp(entry.payload, at: revision)
            case .configuration: self.store.skip(to: revision)
            case .command:
                self.applyCommand(entry.payload, at: revision)
            }
        }
        self.raft.applied(through: LogIndex(self.store.applied.rawValue))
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
        let (command, request) = (write.command, write.request)
        let applied = self.store.apply(request.command, stamp: write.stamp(at: revision))
        if case .cluster = request.command { self.followFormat() }
        self.changes += applied.changes
        if case .recordUsage = request.command {
            for case .alert(let alert) in applied.effects {
                self.changedOrganizations.insert(alert.environment.organization)
            }
        } else if !applied.effects.isEmpty {
            self.changedOrganizations.insert(request.command.organization)
        }
        self.unrecorded.append(
            AppliedRecord(revision: revision, applied: applied, reserved: self.reserved)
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
