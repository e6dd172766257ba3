internal import FlagStore
internal import Flags
internal import Raft

/// A heavy command that another thread applies, while the replica goes on with consensus.
///
/// On the replica's own thread it would delay heartbeats, and cause an election.
package struct ApplyJob: Sendable {
    /// Counts the jobs of a replica.
    let number: UInt64
    /// The state before the command, and after `performed` the state after it.
    @Indirect private(set) var store: FlagStore
    @Indirect private(set) var write: LoggedWrite
    let revision: Revision
    /// `nil` before `performed`.
    private(set) var result: (applied: Applied, changes: [Change])?

    /// Applies the command; any thread can.
    package consuming func performed() -> ApplyJob {
        let (write, revision) = (self.write, self.revision)
        let applied = self.store.apply(write, at: revision)
        self.result = (applied, applied.changes)
        return self
    }
}

/// The jobs of a replica; the other thread has one at a time.
struct ApplyJobs: Sendable {
    /// The job of a write that is only announced.
    struct Speculation: Sendable {
        var job: ApplyJob
        /// The announcement's.
        let index: LogIndex
        let payload: [UInt8]
    }

    /// The job of a committed entry.
    var committed: ApplyJob?
    private(set) var speculation: Speculation?
    /// Whether the other thread has a job.
    private(set) var isBusy = false
    /// Results that nobody needs.
    private var dropped: [ApplyJob] = []
    private var count: UInt64 = 0

    mutating func start(_ write: LoggedWrite, at revision: Revision, on store: FlagStore) {
        self.committed = self.job(write, revision, store)
    }

    /// - Parameter store: the state at the announcement.
    mutating func speculate(on announcement: Announcement, _ write: LoggedWrite, _ store: FlagStore)
    {
        let index = LogIndex(store.applied.rawValue)
        let revision = Revision(index.rawValue + UInt64(announcement.reserved) + 1)
        let job = self.job(write, revision, store)
        self.speculation = Speculation(job: job, index: index, payload: announcement.write)
    }

    /// Ends the speculation at the next entry that is no reservation; returns whether its job is that of the entry.
    mutating func settleSpeculation(by entry: Entry) -> Bool {
        guard let speculation = self.speculation.take() else { return false }
        guard entry.kind == .command, entry.index.rawValue == speculation.job.revision.rawValue,
            entry.payload == speculation.payload
        else {
            self.dropped.append(speculation.job)
            return false
        }
        self.committed = speculation.job
        return true
    }

    /// Takes a job back from the other thread; returns the announcement that it has prepared, if any.
    mutating func finish(_ job: ApplyJob) -> LogIndex? {
        self.isBusy = false
        if self.speculation?.job.number == job.number {
            self.speculation?.job = job
            return self.speculation?.index
        }
        if self.committed?.number == job.number {
            self.committed = job
        } else {
            self.dropped.append(job)
        }
        return nil
    }

    /// Forgets the jobs, because a snapshot has replaced the state.
    mutating func cancel() { (self.committed, self.speculation) = (nil, nil) }

    mutating func handOut(into turn: inout Turn) {
        if !self.dropped.isEmpty { swap(&turn.droppedJobs, &self.dropped) }
        guard !self.isBusy, let job = self.committed ?? self.speculation?.job,
            job.result == nil
        else { return }
        (turn.applyJob, self.isBusy) = (job, true)
    }

    private mutating func job(
        _ write: LoggedWrite,
        _ revision: Revision,
        _ store: FlagStore
    ) -> ApplyJob {
        self.count += 1
        return ApplyJob(number: self.count, store: store, write: write, revision: revision)
    }
}
