internal import BanderaWire
internal import FlagStore
package import Flags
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
    ///
    /// - Parameter revision: an entry to leave out, because it stops the nodes.
    package func recover(
        settingAside revision: Revision? = nil,
        confirm: (SurvivorReport) -> Bool
    ) throws(NodeError) -> SurvivorReport {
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
            let setAside = try revision.map { try self.entry(at: $0, after: applied, in: log) }
            var report = try self.report(
                log,
                applied: LogIndex(applied.rawValue),
                members,
                setAside
            )
            guard report.needsRecovery, confirm(report) else { return report }

            // Uncommitted entries go into a copy: until the end, the node can rejoin its old cluster.
            let path = folder.outgoingPath(0)
            defer { try? folder.discardOutgoing(0) }
            _ = try self.withLedger { try $0.copy(to: path) }
            let copy = try folder.adopt(copy: path, at: applied)
            report.recovery = try self.install(
                copy,
                try self.replay(log, into: copy, without: setAside),
                in: log,
                retiring: (retired + members.members).filter { $0 != self.configuration.node },
                as: .recovery,
                without: setAside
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
        _ members: Configuration,
        _ setAside: EntryName?
    ) throws(NodeError) -> SurvivorReport {
        guard log.last.index > .zero else { throw self.unusable("has no log entries") }
        guard log.base.index <= applied, applied <= log.last.index else {
            throw self.unusable("has a record store that does not match its log")
        }
        let node = self.configuration.node
        let needsRecovery = members.members.filter(members.isVoter) != [node] || setAside != nil
        return SurvivorReport(
            node: node.rawValue,
            lastTerm: log.last.term.rawValue,
            lastIndex: log.last.index.rawValue,
            commitIndex: max(applied, min(log.hardState.commit, log.last.index)).rawValue,
            removedNodes: members.members.filter { needsRecovery && $0 != node }.map(\.rawValue),
            setAside: setAside?.description,
            needsRecovery: needsRecovery
        )
    }

    /// The command at a revision that the record store does not have yet.
    private func entry(
        at revision: Revision,
        after applied: Revision,
        in log: LogStorage<PosixFileSystem>
    ) throws -> EntryName {
        let index = LogIndex(revision.rawValue)
        guard revision > applied else {
            throw NodeError(
                .storage,
                "this node has recorded revision \(revision), so that entry does not stop it: check the number in its log"
            )
        }
        guard index <= log.last.index,
            let entry = try log.read(
                from: index,
                through: index,
                bytesMax: NodeLimits.recoveryReadBytesMax
            ).first,
            let name = EntryName(entry)
        else {
            throw NodeError(
                .storage,
                "the log of this node has no command at revision \(revision): check the number, or use another node"
            )
        }
        return name
    }

    /// Applies the rest of the log, also beyond the commit index: a lost leader may have acknowledged it.
    private func replay(
        _ log: LogStorage<PosixFileSystem>,
        into ledger: Ledger,
        without setAside: EntryName?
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
            let results = try entries.compactMap { entry -> AppliedRecord? in
                let name = EntryName(entry)
                CrashNote.note(name)
                defer { CrashNote.note(nil) }
                let applied =
                    if let setAside, setAside.revision == name?.revision {
                        store.setAside(entry, actor: self.actor)
                    } else {
                        try store.replay(entry, using: arena)
                    }
                return applied.map {
                    AppliedRecord(revision: store.applied, applied: $0, name: name)
                }
            }
            next = entries[entries.count - 1].index.next
            // The log can end with revisions that were reserved for an entry that never came.
            if next > log.last.index { store.skip(to: Revision(log.last.index.rawValue)) }
            do throws(LedgerError) {
                try ledger.record(results.map { LedgerRecord($0.applied) }, applied: store.applied)
            } catch {
                throw NodeError(.ledger, ledger.cause(of: error, in: results))
            }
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
