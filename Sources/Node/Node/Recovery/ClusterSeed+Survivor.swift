internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import PeerProtocol
internal import Raft
internal import RaftStorage
internal import Replica

/// Recovery from quorum loss, in the data folder of a stopped node.
extension ClusterSeed {
    /// Makes the node the only voter of a new cluster with all entries of its log, if `confirm` agrees.
    ///
    /// The folder is locked throughout. `confirm` is not called if the node is already the only voter.
    package func recover(confirm: (SurvivorReport) -> Bool) throws(NodeError) -> SurvivorReport {
        try NodeError.wrapping {
            try self.check()
            let log = try self.openSurvivingLog()
            defer { log.close() }
            let folder = self.configuration.ledgerFolder
            folder.holdTemporaryFiles()
            _ = try folder.recover(
                markerIndex: Revision(log.base.index.rawValue),
                markerTerm: log.base.term.rawValue
            )
            let applied = try self.withLedger { try $0.applied() }
            let (members, retired) = try self.members(in: log)
            var report = try self.report(log, applied: LogIndex(applied.rawValue), members)
            guard report.needsRecovery, confirm(report) else { return report }

            // Uncommitted entries go into a copy: until the end, the node can rejoin its old cluster.
            let path = folder.outgoingPath(0)
            defer { try? folder.discardOutgoing(0) }
            _ = try self.withLedger { try $0.copy(to: path) }
            let copy = try folder.adopt(copy: path, at: applied)
            report.recovery = try self.install(
                copy,
                try Self.replay(log, into: copy),
                in: log,
                retiring: (retired + members.members).filter { $0 != self.configuration.node },
                as: .recovery
            )
            return report
        }
    }

    private func openSurvivingLog() throws -> LogStorage<PosixFileSystem> {
        guard try DiskIdentity.contents(of: self.configuration.data, self.files) == .log else {
            throw self.unusable("has no log")
        }
        do throws(StorageError) {
            return try self.openLog("log")
        } catch {
            guard error.code == .locked else { throw error }
            throw NodeError(
                .storage,
                "the data folder \(self.configuration.data) is in use: stop the node first"
            )
        }
    }

    private func withLedger<Result>(_ body: (Ledger) throws -> Result) throws -> Result {
        let ledger = try self.configuration.ledgerFolder.open()
        let result = try body(ledger)
        try ledger.close()
        return result
    }

    /// The newest configuration, committed or not, and the nodes that were removed before it.
    private func members(
        in log: LogStorage<PosixFileSystem>
    ) throws -> (Configuration, retired: [NodeID]) {
        guard let stored = log.memberships.last else {
            return (Configuration(voters: self.configuration.founders.map(\.id)), [])
        }
        guard let membership = Membership(decoding: stored.payload, index: stored.index) else {
            throw self.unusable("has a list of members that this version cannot read")
        }
        let directory =
            membership.context.isEmpty ? Directory.empty : try Directory.decode(membership.context)
        return (membership.configuration, directory.retired)
    }

    private func report(
        _ log: LogStorage<PosixFileSystem>,
        applied: LogIndex,
        _ members: Configuration
    ) throws(NodeError) -> SurvivorReport {
        guard log.last.index > .zero else { throw self.unusable("has no log entries") }
        guard log.base.index <= applied, applied <= log.last.index else {
            throw self.unusable("has a record store that does not match its log")
        }
        let node = self.configuration.node
        let needsRecovery = members.members.filter(members.isVoter) != [node]
        return SurvivorReport(
            node: node.rawValue,
            lastTerm: log.last.term.rawValue,
            lastIndex: log.last.index.rawValue,
            commitIndex: max(applied, min(log.hardState.commit, log.last.index)).rawValue,
            removedNodes: members.members.filter { needsRecovery && $0 != node }.map(\.rawValue),
            needsRecovery: needsRecovery
        )
    }

    /// Applies the rest of the log, also beyond the commit index: a lost leader may have acknowledged it.
    private static func replay(
        _ log: LogStorage<PosixFileSystem>,
        into ledger: Ledger
    ) throws -> FlagStore {
        var store = FlagStore(restoring: try ledger.load())
        let arena = Arena()
        var next = LogIndex(store.applied.rawValue).next
        while next <= log.last.index {
            let entries = try log.read(
                from: next,
                through: log.last.index,
                bytesMax: NodeLimits.recoveryReadBytesMax
            )
            precondition(!entries.isEmpty, "a read returns at least one entry")
            let results = try entries.compactMap { try store.replay($0, using: arena) }
            next = entries[entries.count - 1].index.next
            // The log can end with revisions that were reserved for an entry that never came.
            if next > log.last.index { store.skip(to: Revision(log.last.index.rawValue)) }
            try ledger.record(results.map(LedgerRecord.init), applied: store.applied)
        }
        return store
    }

    private func unusable(_ problem: String) -> NodeError {
        NodeError(
            .storage,
            "the data folder \(self.configuration.data) \(problem): recover another node, or "
                + "restore a backup"
        )
    }
}
