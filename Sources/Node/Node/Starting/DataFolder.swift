internal import Flags
package import Ledger
internal import Raft
internal import RaftStorage

/// Who may read the files of a data folder: they hold the hashes of tokens and all rules.
enum DataFolder {
    /// Takes the rights of other users away from the files that nodes write.
    ///
    /// Those of an earlier release can be read by everybody. Files that somebody else put there stay as
    /// they are.
    static func protect(_ folder: String, _ files: PosixFileSystem) throws(StorageError) {
        for name in try files.list(folder) where Self.isOwn(name) {
            try files.makePrivate("\(folder)/\(name)")
        }
        let log = "\(folder)/log"
        guard try files.list(folder).contains("log") else { return }
        for name in try files.list(log) { try files.makePrivate("\(log)/\(name)") }
    }

    private static func isOwn(_ name: String) -> Bool {
        name.hasPrefix("ledger.")
            || ["disk", "starts", "disk.draft", "starts.draft"].contains(name)
    }
}

extension NodeConfiguration {
    /// The actor in the history of changes that are made directly in the data folder.
    package var actor: String { ActorID.node(self.node.rawValue).name }

    /// The owner of the log in the data folder.
    var logIdentity: LogIdentity { LogIdentity(cluster: self.cluster, node: self.node) }

    /// The files of the record store in the data folder.
    package var ledgerFolder: LedgerFolder {
        LedgerFolder(
            self.data,
            identity: LedgerIdentity(cluster: self.cluster, node: self.node.rawValue),
            limits: ContainerLimits.current.ledgerLimits
        )
    }
}
