internal import Backups
internal import Flags
internal import Glibc
internal import Ledger
internal import RaftStorage
internal import Service
internal import Synchronization

/// The thread that copies the record store for backups, one copy at a time.
final class BackupCopier: Sendable {
    /// Space that a copy leaves free for the log and the record store.
    private static let reserveBytes = Double(256 << 20)

    private let worker: JobThread
    private let suspensions = Atomic(0)
    private let folder: LedgerFolder
    private let ledger: LedgerThread
    private let bytesPerSecond: UInt64

    init(
        _ configuration: NodeConfiguration,
        folder: LedgerFolder,
        ledger: LedgerThread,
        runtime: any Runtime
    ) {
        self.worker = JobThread(on: runtime)
        self.folder = folder
        self.ledger = ledger
        self.bytesPerSecond = configuration.snapshotBytesPerSecond
    }

    /// Makes a copy that contains `revision`, and calls `done` once.
    func copy(
        atLeast revision: Revision,
        while isWanted: @escaping @Sendable () -> Bool,
        done: @escaping @Sendable (Result<BackupCopy, any Error>) -> Void
    ) {
        let isTaken = self.worker.submit {
            let goesOn = { isWanted() && self.suspensions.load(ordering: .acquiring) == 0 }
            done(Result { try self.makeCopy(atLeast: revision, while: goesOn) })
        }
        if !isTaken { done(.failure(BackupError.interrupted)) }
    }

    /// Cancels the copy in progress and then runs `body`; copies fail until it calls `resume`.
    func suspend(_ body: @escaping @Sendable (_ resume: @escaping @Sendable () -> Void) -> Void) {
        self.suspensions.add(1, ordering: .releasing)
        self.worker.submit { body { self.suspensions.subtract(1, ordering: .releasing) } }
    }

    /// Cancels the copy in progress and ends the thread.
    func stop() async {
        self.suspensions.add(1, ordering: .releasing)
        await self.worker.stop()
    }

    private func makeCopy(atLeast revision: Revision, while goesOn: () -> Bool) throws -> BackupCopy
    {
        try self.checkSpace()
        let ledger = try self.waitForRecords(through: revision, while: goesOn)
        let files = PosixFileSystem()
        let path = self.folder.backupPath
        defer { try? files.remove(path) }
        let summary = try ledger.copy(to: path, bytesPerSecond: self.bytesPerSecond, while: goesOn)
        try self.folder.checkBackup(summary)
        guard let file = try files.open(path) else {
            throw BackupError("another program removed \(path)")
        }
        return BackupCopy(summary, file: file)
    }

    /// Polls, because the read can wait without limit, and a suspension must not.
    private func waitForRecords(
        through revision: Revision,
        while goesOn: () -> Bool
    ) throws -> Ledger {
        let answer = Mutex<Result<Ledger, BackupError>?>(nil)
        let read = LedgerThread.Read(atLeast: revision) { ledger in
            answer.withLock { $0 = ledger.map { .success($0) } ?? .failure(.interrupted) }
        }
        guard goesOn(), self.ledger.submit(.read(read)) else { throw BackupError.interrupted }
        while goesOn() {
            if let result = answer.withLock({ $0 }) { return try result.get() }
            usleep(2_000)
        }
        throw BackupError.interrupted
    }

    /// A copy that filled the disk would stop the node's writes.
    private func checkSpace() throws(BackupError) {
        var disk = statvfs()
        var file = stat()
        let path = self.folder.ledgerPath
        guard unsafe statvfs(path, &disk) == 0, unsafe stat(path, &file) == 0 else { return }
        let needed = Double(file.st_size) + Self.reserveBytes
        guard Double(disk.f_bavail) * Double(disk.f_frsize) < needed else { return }
        throw BackupError(
            "a backup needs \(Int(needed) >> 20) MiB of free space beside \(path)"
        )
    }
}

extension BackupError {
    static let interrupted = BackupError("the node is stopping or installing a snapshot; try again")
}
