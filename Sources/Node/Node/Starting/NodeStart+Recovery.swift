internal import Accounts
internal import BanderaChecksum
internal import BanderaCrypto
internal import BanderaTLS
internal import FlagStore
internal import Flags
internal import Ledger
internal import Logging
internal import OpenID
internal import PeerProtocol
internal import Raft
internal import RaftStorage
internal import Replica
internal import Service

/// What the data folder holds, and who the node is by its certificate.
extension NodeStart {
    /// Opens the data folder; on a full disk it waits for room, as a node that runs does.
    func recoverWithRoom() async throws -> Recovery {
        var isReported = false
        while true {
            do {
                return try self.recover()
            } catch let error as NodeError where error.code == .diskFull {
                if !isReported {
                    self.logger.error(
                        "the disk is full: this node waits for room before it starts; free some",
                        metadata: ["error": "\(error)"]
                    )
                }
                isReported = true
                try await Task.sleep(for: .seconds(1))
            }
        }
    }

    private func recover() throws -> Recovery {
        let folder = self.configuration.data
        let files = self.environment.files
        do throws(StorageError) {
            try files.createDirectory(folder)
        } catch {
            throw NodeError(
                .storage,
                "cannot make the data folder \(folder): \(error); make the folder above it, or "
                    + "correct \"data\" in the configuration"
            )
        }
        try self.checkContents(of: folder, files)
        do throws(StorageError) {
            try DataFolder.protect(folder, files)
        } catch {
            throw NodeError(
                .storage,
                "cannot protect the files in \(folder): \(error); run the node as their owner"
            )
        }
        let storage = try self.openLog(in: folder, files)
        do {
            return try self.recover(
                storage,
                diskID: try DiskIdentity.find(in: folder, files),
                startNumber: try DiskIdentity.countStart(in: folder, files)
            )
        } catch let error as NodeError {
            storage.close()
            throw error
        } catch let error as LedgerError where error.code == .corrupted {
            storage.close()
            throw NodeError(
                .ledger,
                "\(error); if the other nodes are well: "
                    + NodeError.replacing(self.configuration)
            )
        } catch {
            storage.close()
            let isFull =
                (error as? LedgerError)?.code == .diskFull
                || (error as? StorageError)?.code == .diskFull
            throw NodeError(isFull ? .diskFull : .ledger, "\(error)")
        }
    }

    /// Refuses a folder in which this node cannot have run before, unless that is what is wanted.
    ///
    /// Two nodes of three that lost their disks would otherwise found the cluster anew, and outvote
    /// the one that still knows everything.
    private func checkContents(of folder: String, _ files: PosixFileSystem) throws(NodeError) {
        let contents: DiskIdentity.Contents
        do throws(StorageError) {
            contents = try DiskIdentity.contents(of: folder, files)
        } catch {
            throw NodeError(.storage, "\(error)")
        }
        switch contents {
        case .log:
            return
        case .nothing:
            guard !self.mayInitialize, !self.configuration.join else { return }
            throw NodeError.emptyFolder(of: self.configuration)
        case .withoutLog:
            throw NodeError(
                .storage,
                "the data folder \(folder) has no log, although a node has run in it; if the other "
                    + "nodes are well: " + NodeError.replacing(self.configuration)
            )
        }
    }

    func openLog(
        in folder: String,
        _ files: PosixFileSystem
    ) throws(NodeError) -> LogStorage<PosixFileSystem> {
        do throws(StorageError) {
            return try LogStorage.open(
                directory: "\(folder)/log",
                identity: self.configuration.logIdentity,
                files: files,
                limits: self.environment.logLimits
            )
        } catch {
            guard error.code == .corrupt else {
                throw NodeError(error.code == .diskFull ? .diskFull : .storage, "\(error)")
            }
            throw NodeError(
                .storage,
                "\(error); if the other nodes are well: "
                    + NodeError.replacing(self.configuration)
            )
        }
    }

    /// The history's hashes by libcrypto, which uses the processor's own instructions for them.
    private static let historyHash: HashFunction = { bytes in
        let digest = SHA256.digest(bytes)
        guard let hash = PortableSHA256.Digest(digest.span) else {
            preconditionFailure("a SHA-256 of other than 32 bytes")
        }
        return hash
    }

    private func recover(
        _ storage: LogStorage<PosixFileSystem>,
        diskID: UInt64,
        startNumber: UInt64
    ) throws -> Recovery {
        let folder = self.configuration.ledgerFolder
        // The setting applies to the whole process.
        if self.environment.process != nil { folder.holdTemporaryFiles() }
        try self.environment.prepare(folder)
        let wasSwapped = try folder.recover(
            markerIndex: Revision(storage.base.index.rawValue),
            markerTerm: storage.base.term.rawValue
        )
        let incoming = try folder.resume()
        let partial = incoming.flatMap { incoming in
            SnapshotDescriptor(packed: incoming.context).map {
                PartialSnapshot(descriptor: $0, received: incoming.verifiedBytes)
            }
        }
        let ledger = try folder.open(hash: Self.historyHash)
        do {
            let store = FlagStore(restoring: try ledger.load())
            let log = try self.restoredLog(storage, applied: store.applied)
            self.logger.notice(
                "data folder opened",
                metadata: [
                    "folder": "\(self.configuration.data)", "applied": "\(store.applied)",
                    "start": "\(startNumber)",
                    "base": "\(storage.base)", "last": "\(storage.last)",
                    "torn_bytes_cut": "\(storage.recovered.tailCut)",
                    "snapshot_installed": "\(wasSwapped)",
                ]
            )
            if let recovery = store.cluster.recoveries.last, recovery.resumed == store.applied {
                self.logger.warning(
                    "starting a recovered cluster: writes after the kept revision are lost",
                    metadata: ["kept": "\(recovery.kept)", "resumed": "\(recovery.resumed)"]
                )
            }
            return Recovery(
                storage: storage,
                folder: folder,
                ledger: ledger,
                store: store,
                log: log,
                diskID: diskID,
                startNumber: startNumber,
                incoming: partial == nil ? nil : incoming,
                partial: partial
            )
        } catch {
            try? ledger.close()
            throw error
        }
    }

    /// The log's end is read into memory: what the record store lacks must be applied again.
    func restoredLog(
        _ storage: LogStorage<PosixFileSystem>,
        applied: Revision
    ) throws -> RestoredLog {
        let lastKept = LogIndex(applied.rawValue)
        guard lastKept <= storage.last.index, lastKept >= storage.base.index else {
            throw NodeError(
                .storage,
                "the record store in \(self.configuration.data) holds revision \(applied), but the "
                    + "log holds what follows \(storage.base.index) through "
                    + "\(storage.last.index): one of them was lost or replaced; if the other nodes "
                    + "are well: " + NodeError.replacing(self.configuration)
            )
        }
        var tail: [Entry] = []
        // The applied entry itself belongs to it: a snapshot of just this state names its term.
        var next = max(lastKept, storage.first)
        while next <= storage.last.index {
            let entries = try storage.read(
                from: next,
                through: storage.last.index,
                bytesMax: NodeLimits.recoveryReadBytesMax
            )
            guard let last = entries.last else { break }
            tail.append(contentsOf: entries)
            next = last.index.next
        }
        return RestoredLog(
            hardState: storage.hardState,
            base: storage.base,
            memberships: try self.memberships(storage),
            first: storage.first,
            last: storage.last,
            tail: tail,
            applied: lastKept
        )
    }

    private func memberships(
        _ storage: LogStorage<PosixFileSystem>
    ) throws(NodeError) -> [Membership] {
        var memberships: [Membership] = []
        for stored in storage.memberships {
            guard let membership = Membership(decoding: stored.payload, index: stored.index) else {
                throw NodeError(
                    .storage,
                    "the log in \(self.configuration.data) says at \(stored.index) who belongs to "
                        + "the cluster, in a way this version cannot read: run the version that "
                        + "wrote it, or a later one"
                )
            }
            memberships.append(membership)
        }
        return memberships
    }

    /// Who may call what, by the configuration and the replicated state.
    func makeAccessPolicy() throws(NodeError) -> AccessPolicy {
        do throws(TLSError) {
            return try AccessPolicy(
                cluster: self.configuration.cluster,
                tokens: self.configuration.tokens,
                providers: self.configuration.web?.providers.mapValues(\.fingerprint) ?? [:]
            ).acceptingSessions()
        } catch {
            throw NodeError(.configuration, "configuration: \(error.message)")
        }
    }

    /// The files that the configuration names, read and checked.
    func makeCertificates() throws(NodeError) -> NodeCertificates {
        do throws(TLSError) {
            return try NodeCertificates(self.configuration, time: self.time, logger: self.logger)
        } catch {
            throw NodeError(.identity, "\(error)")
        }
    }
}
