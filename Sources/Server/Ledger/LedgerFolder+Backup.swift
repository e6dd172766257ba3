extension LedgerFolder {
    /// Where a copy for a backup is made; the next start removes a file that is left there.
    package var backupPath: String { "\(self.folder)/\(Self.outgoing)backup" }

    /// Checks the copy at `backupPath` like a received snapshot, so that it can be restored.
    package func checkBackup(_ copy: LedgerCopy) throws(LedgerError) {
        try ReceivedLedger(path: self.backupPath, limits: self.limits)
            .check(identity: self.identity, applied: copy.revision)
    }
}
