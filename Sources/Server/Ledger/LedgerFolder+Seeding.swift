package import Flags

/// Installing a copy that no leader sent: in a recovery, or from a backup.
extension LedgerFolder {
    /// Verifies a copy like a received snapshot, and opens it as a ledger of this node.
    package func adopt(copy path: String, at revision: Revision) throws(LedgerError) -> Ledger {
        // SQLite would apply the write-ahead log of an interrupted attempt to the new file.
        for suffix in ["-wal", "-shm"] { try self.files.remove(path + suffix) }
        let received = ReceivedLedger(path: path, limits: self.limits)
        try received.check(identity: self.identity, applied: revision)
        try received.adopt(self.identity)
        return try Ledger.open(path: path, identity: self.identity, limits: self.limits)
    }

    /// Closes an adopted copy and makes it the snapshot that waits for `swapIn`, durably.
    package func stage(_ copy: Ledger, term: UInt64) throws(LedgerError) {
        let index = try copy.applied()
        try copy.close()
        guard try DiskFiles.size(copy.path + "-wal") ?? 0 == 0 else {
            throw LedgerError(.diskFull, "cannot complete \(copy.path): free disk space")
        }
        let file = try self.files.open(copy.path)
        try file.sync()
        // An interrupted attempt can have left another file for the same position.
        for label in try self.waiting() { try self.files.remove(self.installPath(label)) }
        let label = SnapshotLabel(
            index: index,
            term: term,
            checksum: try file.checksum(),
            bytes: try file.size()
        )
        try self.files.rename(copy.path, to: self.installPath(label))
        try self.files.removeDatabase(copy.path)
        try self.files.syncFolder(of: self.ledgerPath)
    }
}
