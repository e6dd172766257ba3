internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Logging
internal import Service
internal import Synchronization

/// The methods about a node's data folder: its size, backups, and the comparison with other nodes.
final class StorageFeature: Feature {
    private let folder: String
    private let ledger: LedgerThread
    private let downloads: BackupDownloads
    /// Holds of the record store that a digest has not ended yet, oldest first.
    private let holds = Mutex<[UInt64]>([])

    init(folder: String, ledger: LedgerThread, copier: BackupCopier) {
        self.folder = folder
        self.ledger = ledger
        self.downloads = BackupDownloads(copier: copier)
    }

    func addMethods(to methods: inout MethodTable) {
        methods.add(DiskUseRequest.self, readsState: false) { _, context in
            try await context.compute(for: "") { DiskUseResponse(measuring: self.folder) }
        }
        methods.add(StartBackupRequest.self, readsState: false) { try self.startBackup(in: $1) }
        methods.add(ReadBackupRequest.self, readsState: false) { try await self.read($0, in: $1) }
        methods.add(StateHashRequest.self, readsState: false) { request, context in
            switch request {
            case .hold: try await self.hold(on: context.host)
            case .digest(let revision): try await self.digest(at: revision, on: context.host)
            }
        }
    }

    func run(on host: any FeatureHost) async {
        await host.runtime.every(BackupDownloads.sweepInterval) { self.downloads.sweep() }
    }

    private func startBackup(in context: ServiceContext) throws(Status) -> StartBackupResponse {
        let id = try self.downloads.start(atLeast: context.store.applied)
        context.node.logger.notice(
            "backup requested",
            metadata: ["actor": "\(context.caller.actor)"]
        )
        return StartBackupResponse(
            id: id,
            cluster: context.node.cluster,
            version: ProductVersion.text,
            startedAt: context.now
        )
    }

    private func read(
        _ request: ReadBackupRequest,
        in context: ServiceContext
    ) async throws(Status) -> ReadBackupResponse {
        try context.enter(self.downloads.reads, for: "")
        context.hasLargeAnswer = true
        return try await context.host.compute(.io) { () throws(Status) in
            try self.downloads.read(request, answerBytesMax: context.answerBytesMax)
        }
    }

    /// Pauses the recording, so that all nodes can be compared at one revision.
    private func hold(on host: any FeatureHost) async throws(Status) -> StateHashResponse {
        let id = self.ledger.nextHold()
        let hasRoom = self.holds.withLock { holds in
            guard holds.count < NodeLimits.recordHoldsMax else { return false }
            holds.append(id)
            return true
        }
        guard hasRoom else {
            var refusal = Status.busy(.tooManyComparisons)
            refusal.code = .resourceExhausted
            throw refusal
        }
        host.runtime.spawn {
            try? await host.runtime.sleep(for: NodeLimits.recordHoldTimeout)
            self.holds.withLock { $0.removeAll { $0 == id } }
            self.ledger.submit(.release(id))
        }
        let revision: Revision = try await Promise.wait { promise in
            self.ledger.submit(.hold(LedgerThread.Hold(id: id) { promise.resolve(.success($0)) }))
        }
        return StateHashResponse(revision: revision, hash: 0, node: host.node.id)
    }

    private func digest(
        at revision: Revision,
        on host: any FeatureHost
    ) async throws(Status) -> StateHashResponse {
        let hash: UInt64 = try await Promise.wait { promise in
            let hold = self.holds.withLock { $0.isEmpty ? nil : $0.removeFirst() }
            let digest = LedgerThread.Digest(hold: hold, revision: revision) {
                promise.resolve($0.mapError(Status.init(digest:)))
            }
            self.ledger.submit(.digest(digest))
        }
        return StateHashResponse(revision: revision, hash: hash, node: host.node.id)
    }
}

extension Status {
    /// Why there is no digest.
    fileprivate init(digest error: LedgerThread.DigestFailure) {
        switch error {
        case .passed(let recorded):
            self.init(
                code: .failedPrecondition,
                message: "this node has recorded up to revision \(recorded) already",
                detail: ErrorDetail(reason: .passed)
            )
        case .unreadable(let error):
            self.init(code: .dataLoss, message: .recordsUnreadable(error.phrase))

        }
    }
}
