internal import Backups
internal import FlagStore
internal import Flags
internal import Glibc
internal import Ledger
internal import Logging
internal import Raft
internal import Replica
internal import Service
internal import Synchronization

/// The thread that makes scheduled backups while the node leads.
final class BackupSchedule: Sendable {
    /// The cluster's revisions since its last recovery, which a backup must contain; `nil` unless the node leads.
    ///
    /// May block.
    typealias Leadership = @Sendable () -> ClosedRange<UInt64>?

    private static let pollMicroseconds: UInt32 = 200_000
    private static let waitMillisecondsMax: Int64 = 3_600_000

    private let worker: JobThread
    private let isStopped = SnapshotSource.Flag()
    private let settings: BackupSettings
    private let cluster: String
    private let copier: BackupCopier
    private let leadership: Leadership
    private let time: NodeTime
    private let metrics: NodeMetrics
    private let logger: Logger

    /// Starts the thread.
    init(
        _ settings: BackupSettings,
        start: NodeStart,
        copier: BackupCopier,
        leadership: @escaping Leadership
    ) {
        self.worker = JobThread(on: start.environment.runtime)
        self.settings = settings
        self.cluster = start.configuration.cluster
        self.copier = copier
        self.leadership = leadership
        self.time = start.time
        self.metrics = start.metrics
        self.logger = start.logger
        self.metrics.backups.withLock {
            $0 = BackupMetrics(intervalMilliseconds: settings.intervalMilliseconds)
        }
        self.worker.submit { self.run() }
    }

    /// Cancels the backup in progress and ends the thread.
    func stop() async {
        self.isStopped.isSet = true
        await self.worker.stop()
    }

    private func run() {
        var failures = 0
        while !self.isStopped.isSet {
            let revisions = self.leadership()
            var wait: Int64
            do {
                wait = try self.backUpIfDue(revisions)
                failures = 0
            } catch {
                if self.isStopped.isSet { return }
                self.metrics.backups.withLock { $0?.failures += 1 }
                self.logger.error("backup failed", metadata: ["error": "\(error)"])
                wait = 30_000 << min(failures, 8)
                failures += 1
            }
            self.metrics.backups.withLock { $0?.isFailing = failures > 0 }
            wait = min(wait, self.settings.intervalMilliseconds, Self.waitMillisecondsMax)
            let end = ContinuousClock.now + .milliseconds(wait)
            while !self.isStopped.isSet, ContinuousClock.now < end {
                usleep(Self.pollMicroseconds)
                if revisions == nil, self.leadership() != nil { break }
            }
        }
    }

    /// Returns the milliseconds until the next check.
    ///
    /// Followers also list the destination, so that wrong settings show before they lead.
    private func backUpIfDue(_ revisions: ClosedRange<UInt64>?) throws -> Int64 {
        let (store, passphrase) = try self.settings.open(
            now: { self.time.now },
            isCancelled: { self.isStopped.isSet }
        )
        let names = try store.list(prefix: self.cluster + "-")
        let now = self.time.now
        let catalog = BackupCatalog(names: names, cluster: self.cluster, now: now)
        self.metrics.backups.withLock { $0?.newest = catalog.newest }
        let interval = self.settings.intervalMilliseconds
        guard let revisions else { return interval }
        if let due = catalog.newest?.advanced(by: interval), due > now {
            return due.milliseconds(since: now)
        }
        let revision = Revision(revisions.upperBound)
        let header = try self.write(self.copy(atLeast: revision), at: now, passphrase, to: store)
        self.metrics.backups.withLock { $0?.newest = now }
        let elapsed = self.time.now.milliseconds(since: now)
        self.logger.notice(
            "backup completed",
            metadata: [
                "name": "\(BackupCatalog.name(of: header))", "bytes": "\(header.bytes)",
                "milliseconds": "\(elapsed)",
            ]
        )
        let expired = catalog.expired(keeping: self.settings.keep - 1, of: revisions)
        for name in expired { try store.remove(name) }
        return interval - elapsed
    }

    private func copy(atLeast revision: Revision) throws -> BackupCopy {
        let answer = Mutex<Result<BackupCopy, any Error>?>(nil)
        self.copier.copy(atLeast: revision) {
            !self.isStopped.isSet
        } done: { result in
            answer.withLock { $0 = result }
        }
        while !self.isStopped.isSet {
            if let result = answer.withLock({ $0 }) { return try result.get() }
            usleep(Self.pollMicroseconds)
        }
        throw BackupError.interrupted
    }

    private func write(
        _ copy: BackupCopy,
        at now: Timestamp,
        _ passphrase: String?,
        to store: any BackupStore
    ) throws -> BackupHeader {
        let header = BackupHeader(
            cluster: self.cluster,
            revision: copy.summary.revision,
            createdAt: now,
            version: ProductVersion.text,
            bytes: copy.summary.bytes
        )
        let output = try store.create(header)
        defer { output.discard() }
        var writer = try BackupWriter(header, passphrase: passphrase, to: output)
        for offset in stride(from: 0, to: header.bytes, by: BackupWriter.chunkBytes) {
            guard !self.isStopped.isSet else { throw BackupError.interrupted }
            try writer.append(copy.read(BackupWriter.chunkBytes, at: offset))
        }
        try writer.finish(checksum: copy.summary.checksum)
        return header
    }
}

extension ConsensusLoop {
    /// The revisions applied since the last recovery; `nil` unless the node leads and has applied all earlier terms.
    var revisionsWhileLeading: ClosedRange<UInt64>? {
        let raft = self.replica.raft
        let isCurrent = raft.role == .leader && raft.term(at: raft.applied) == raft.term
        let first = self.replica.store.cluster.recoveries.last?.resumed.rawValue ?? 0
        return isCurrent ? first...max(first, self.replica.store.applied.rawValue) : nil
    }
}
