internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Ledger
internal import NIOCore
internal import NIOPosix
internal import Service
internal import Synchronization

/// The copies of the record store that operators are downloading.
///
/// The client asks for one part after another, so a slow client costs the node no memory.
final class BackupDownloads: Sendable {
    private struct Download {
        var usedAt = NIODeadline.now()
        /// `nil` while the copy is being made.
        var copy: Result<BackupCopy, any Error>?
    }

    static let sweepInterval = Duration.seconds(5)
    private static let idleTimeout = TimeAmount.seconds(30)
    private static let downloadsMax = 2
    private static let partBytesMax = 1 << 20

    /// The reads that wait or run.
    let reads = ConcurrencyLimit(refusal: .tooManyBackups)
    private let downloads = Mutex<[UInt64: Download]>([:])
    private let copier: BackupCopier

    init(copier: BackupCopier) { self.copier = copier }

    /// Starts a copy that contains `revision`, and returns its ID.
    func start(atLeast revision: Revision) throws(Status) -> UInt64 {
        let id = UInt64.random(in: 1...UInt64.max)
        try self.downloads.withLock { downloads throws(Status) in
            guard downloads.count < Self.downloadsMax else { throw .tooManyBackups }
            downloads[id] = Download()
        }
        self.copier.copy(atLeast: revision) {
            self.downloads.withLock { $0[id] != nil }
        } done: { result in
            self.downloads.withLock { $0[id]?.copy = result }
        }
        return id
    }

    /// Reads the disk, so it must not run on an event loop.
    func read(
        _ request: ReadBackupRequest,
        answerBytesMax: Int
    ) throws(Status) -> ReadBackupResponse {
        let download = self.downloads.withLock { downloads in
            downloads[request.id]?.usedAt = .now()
            return downloads[request.id]
        }
        // Clients try their next endpoint after this code, and so return to the right node.
        guard let download else {
            throw Status(
                code: .unavailable,
                message: "the copy has expired, or its node has stopped; start a new backup"
            )
        }
        do {
            let copy = try download.copy?.get()
            if request.offset >= copy?.summary.bytes ?? .max { self.remove(request.id) }
            guard let copy else { return ReadBackupResponse() }
            let count = max(1, min(Self.partBytesMax, answerBytesMax / 2))
            return ReadBackupResponse(
                size: copy.summary.bytes,
                revision: copy.summary.revision,
                checksum: copy.summary.checksum,
                data: try copy.read(count, at: request.offset)
            )
        } catch {
            self.remove(request.id)
            throw Status(code: .failedPrecondition, message: "\(error)")
        }
    }

    /// Deletes the copies of clients that have left.
    func sweep() {
        let oldest = NIODeadline.now() - Self.idleTimeout
        let idle = self.downloads.withLock { Array($0.filter { $0.value.usedAt < oldest }.keys) }
        for id in idle { NIOThreadPool.singleton.submit { _ in self.remove(id) } }
    }

    /// Freeing a large file takes time, so it happens after the lock is released.
    private func remove(_ id: UInt64) {
        withExtendedLifetime(self.downloads.withLock { $0.removeValue(forKey: id) }) {}
    }
}

extension Status {
    static let tooManyBackups = Status(
        code: .unavailable,
        message: "too many backups are running on this node; try again, or ask another node",
        detail: ErrorDetail(reason: .overloaded)
    )
}
