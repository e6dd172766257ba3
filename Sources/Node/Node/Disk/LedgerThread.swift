internal import FlagStore
internal import Flags
internal import Ledger
internal import Raft
internal import Replica
internal import Service
internal import Synchronization

/// The thread that records applied commands in SQLite, as many as have gathered per transaction.
final class LedgerThread: Sendable {
    /// What the thread is given, in order.
    enum Job: Sendable {
        /// Applied commands, and the revision they lead up to.
        case record([AppliedRecord], through: Revision)
        /// The same, but if they have few rows, they wait for the next job of another kind.
        case gather([AppliedRecord], through: Revision)
        /// A read of everything up to a revision, made once that is recorded, on another thread.
        case read(Read)
        /// Record nothing until the hold is released or turned into a digest.
        case hold(Hold)
        /// End the hold, if it is still there.
        case release(UInt64)
        /// Digest what is recorded at exactly one revision.
        case digest(Digest)
        /// Make everything that is recorded survive a power failure.
        case makeDurable
        /// Empty the write-ahead log, which holds old versions of pages.
        case emptyLog
        /// Swap the received snapshot in: its marker is durable in the log.
        case install(SnapshotPosition)
        /// Record what has gathered, or what a full disk or a lock prevented.
        case retry
    }

    /// A read, and whom to tell.
    struct Read: Sendable {
        let atLeast: Revision
        /// Given `nil` when the record store cannot be read now.
        let perform: @Sendable (Ledger?) -> Void
    }

    /// A pause of the recording, so that several nodes can meet at one revision.
    struct Hold: Sendable {
        let id: UInt64
        /// Told how far everything is recorded.
        let begun: @Sendable (Revision) -> Void
    }

    /// A digest, and whom to tell.
    struct Digest: Sendable {
        /// The hold that it ends.
        let hold: UInt64?
        let revision: Revision
        let answer: @Sendable (Result<UInt64, DigestFailure>) -> Void
    }

    /// Why there is no digest.
    enum DigestFailure: Error {
        /// More is recorded already.
        case passed(Revision)
        case unreadable(LedgerError)
    }

    /// What the consensus loop is told.
    enum Event: Sendable {
        case recorded(Revision)
        /// Somebody waits for what leads up to the revision, and it has not been handed over.
        case wanted(Revision)
        case durable(Revision)
        /// The record store is the snapshot's now, and this is what it contains.
        case installed(SnapshotPosition, FlagStore)
        case diskFull(String)
        /// Another program holds the file's lock; nothing is lost.
        case locked(String)
        case failed(String)
    }

    private let worker: SerialWorker<Job>
    private let recorder: LedgerRecorder
    private let holds = Atomic<UInt64>(0)

    /// - Parameter report: called on the record store's thread.
    init(
        ledger: Ledger,
        folder: LedgerFolder,
        applied: Revision,
        durations: DurationRecorder,
        runtime: any Runtime,
        report: @escaping @Sendable (Event) -> Void
    ) {
        let recorder = LedgerRecorder(
            ledger: ledger,
            folder: folder,
            recorded: applied,
            durations: durations,
            runtime: runtime,
            report: report
        )
        self.recorder = recorder
        self.worker = SerialWorker(on: runtime) { jobs in recorder.perform(jobs) }
    }

    /// The record store as it is now; another one once a snapshot was swapped in.
    var ledger: Ledger { self.recorder.ledger }

    /// An id for a hold.
    func nextHold() -> UInt64 { self.holds.add(1, ordering: .relaxed).newValue }

    /// Whether it will be done: not once the node stops.
    @discardableResult
    func submit(_ job: Job) -> Bool { self.worker.submit(job) }

    /// Calls `answer` when the thread can take new jobs.
    func ping(_ answer: @escaping @Sendable () -> Void) { self.worker.ping(answer) }

    /// Records what was submitted, as far as the disk takes it, and closes the file.
    func stop() async {
        await self.worker.stop()
        self.recorder.close()
    }
}
