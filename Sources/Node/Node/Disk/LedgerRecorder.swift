internal import FlagStore
internal import Flags
internal import Ledger
internal import Raft
internal import Replica
internal import Service
internal import Synchronization

/// What runs on the record store's thread.
///
/// `@unchecked Sendable`: made on one thread and from then on used only by the worker's, which
/// never runs it twice at once.
final class LedgerRecorder: @unchecked Sendable {
    private let current: Mutex<Ledger>
    private let folder: LedgerFolder
    private let durations: DurationRecorder
    private let report: @Sendable (LedgerThread.Event) -> Void
    private var recorded: Revision
    /// Handed over and not yet recorded: more than one lot while they are small, or writing fails or is held.
    private var backlog: [AppliedRecord] = []
    private var backlogThrough: Revision
    private var hasFailed = false
    private var reads: [LedgerThread.Read] = []
    private let runtime: any Runtime
    /// Reads have their own threads, so that they delay no write.
    private var readers: any ThreadPool
    private var holds: [UInt64] = []
    private var digests: [LedgerThread.Digest] = []

    init(
        ledger: Ledger,
        folder: LedgerFolder,
        recorded: Revision,
        durations: DurationRecorder = DurationRecorder(),
        runtime: any Runtime,
        report: @escaping @Sendable (LedgerThread.Event) -> Void
    ) {
        self.runtime = runtime
        self.readers = runtime.makePool(threads: NodeLimits.recordReaders)
        self.current = Mutex(ledger)
        self.folder = folder
        self.durations = durations
        self.recorded = recorded
        self.backlogThrough = recorded
        self.report = report
    }

    /// From any thread.
    var ledger: Ledger { self.current.withLock { $0 } }

    func perform(_ jobs: [LedgerThread.Job]) {
        guard !self.hasFailed else {
            for case .read(let read) in jobs { read.perform(nil) }
            return
        }
        var mustBeDurable = false
        var snapshot: SnapshotPosition?
        for job in jobs {
            switch job {
            case .record(let applied, let revision), .gather(let applied, let revision):
                self.backlogThrough = revision
                if self.backlog.isEmpty { self.backlog = applied } else { self.backlog += applied }
            case .read(let read):
                self.reads.append(read)
            case .hold(let hold):
                // A comparison of nodes includes what has gathered.
                self.record()
                self.begin(hold)
            case .release(let id):
                self.holds.removeAll { $0 == id }
            case .digest(let digest):
                self.holds.removeAll { $0 == digest.hold }
                self.digests.append(digest)
            case .makeDurable:
                mustBeDurable = true
            case .emptyLog:
                self.ledger.emptyLog()
            case .install(let newer):
                snapshot = newer
            case .retry:
                break
            }
        }
        // What is still to be recorded is in the snapshot.
        if let snapshot { self.install(snapshot) }
        guard !self.hasFailed, !self.mayWait(after: jobs) else { return }
        self.record()
        if mustBeDurable, !self.hasFailed { self.makeDurable() }
        self.readWhatIsDue()
        self.askForMore()
    }

    /// Call last, when nothing runs on the thread any more.
    func close() {
        self.readers.join()
        self.endReads()
        guard !self.hasFailed else { return }
        do throws(LedgerError) {
            try self.ledger.close()
        } catch {
            self.report(.failed("\(error)"))
        }
    }

    // MARK: Recording

    /// Whether the backlog is small, and nobody needs it yet.
    private func mayWait(after jobs: [LedgerThread.Job]) -> Bool {
        guard jobs.allSatisfy({ if case .gather = $0 { true } else { false } }), self.reads.isEmpty,
            self.digests.isEmpty
        else { return false }
        var rows = 0
        for effect in self.backlog.lazy.flatMap(\.applied.effects) {
            switch effect {
            case .usage(let usage): rows += usage.count
            case .changeSetPortion(let portion, _): rows += portion.parts.count
            default: rows += 1
            }
            guard rows < NodeLimits.recordRowsMin else { return false }
        }
        return true
    }

    /// Records as far as it may, with a stop at each revision that is to be digested.
    private func record() {
        self.digestWhatIsDue()
        while !self.hasFailed, self.holds.isEmpty, self.backlogThrough > self.recorded {
            var stop = self.digests.map(\.revision).min() ?? self.backlogThrough
            // A node that started from the middle of a change set would find too few revisions reserved.
            if stop < self.backlogThrough,
                let next = self.backlog.first(where: { $0.revision > stop }),
                next.revision.rawValue - next.reserved <= stop.rawValue
            {
                stop = next.revision
            }
            guard self.record(through: min(stop, self.backlogThrough)) else { return }
            self.digestWhatIsDue()
        }
    }

    /// Whether it is recorded.
    private func record(through revision: Revision) -> Bool {
        let count = self.backlog.firstIndex { $0.revision > revision } ?? self.backlog.count
        let batch = self.backlog[..<count].map { LedgerRecord($0.applied) }
        do throws(LedgerError) {
            let start = DurationRecorder.now
            try self.ledger.record(batch, applied: revision)
            self.durations.record(since: start)
        } catch {
            self.fail(error, in: self.backlog[..<count])
            return false
        }
        self.backlog = Array(self.backlog[count...])
        self.recorded = revision
        self.report(.recorded(revision))
        return true
    }

    private func fail(_ error: LedgerError, in batch: ArraySlice<AppliedRecord>) {
        switch error.code {
        case .diskFull: self.report(.diskFull("\(error)"))
        case .busy: self.report(.locked("\(error)"))
        default:
            self.hasFailed = true
            self.report(.failed(self.ledger.cause(of: error, in: batch)))
        }
    }

    /// After a failed sync nothing is known of what the disk holds, a full one included.
    private func makeDurable() {
        do throws(LedgerError) {
            self.report(.durable(try self.ledger.makeDurable()))
        } catch {
            self.hasFailed = true
            self.report(.failed("\(error)"))
        }
    }

    /// A failure in between is finished by the recovery of the next start.
    private func install(_ snapshot: SnapshotPosition) {
        let position = snapshot.position
        // Nobody may read a file that is closed.
        self.readers.join()
        self.readers = self.runtime.makePool(threads: NodeLimits.recordReaders)
        do throws(LedgerError) {
            try self.ledger.close()
            try self.folder.swapIn(
                index: Revision(position.index.rawValue),
                term: position.term.rawValue
            )
            let ledger = try self.folder.open(hash: self.ledger.hash)
            let store = FlagStore(restoring: try ledger.load())
            self.current.withLock { $0 = ledger }
            self.backlog = []
            self.recorded = store.applied
            self.backlogThrough = store.applied
            self.report(.installed(snapshot, store))
        } catch {
            self.hasFailed = true
            self.report(.failed("\(error)"))
        }
    }

    private func readWhatIsDue() {
        let due = self.reads.filter { $0.atLeast <= self.recorded }
        self.reads.removeAll { $0.atLeast <= self.recorded }
        for read in due {
            self.readers.submit { [ledger = self.ledger] in read.perform($0 ? ledger : nil) }
        }
    }

    private func askForMore() {
        let awaited = self.reads.map(\.atLeast) + self.digests.map(\.revision)
        if let last = awaited.max(), last > self.backlogThrough { self.report(.wanted(last)) }
    }

    /// What has not become due by now never will.
    private func endReads() {
        for read in self.reads { read.perform(nil) }
        self.reads = []
    }

    // MARK: Digests

    private func begin(_ hold: LedgerThread.Hold) {
        self.holds.append(hold.id)
        hold.begun(self.recorded)
    }

    /// Recording waits meanwhile: what is digested must not move.
    private func digestWhatIsDue() {
        let due = self.digests.filter { $0.revision <= self.recorded }
        guard !due.isEmpty else { return }
        self.digests.removeAll { $0.revision <= self.recorded }
        for digest in due {
            guard digest.revision == self.recorded else {
                digest.answer(.failure(.passed(self.recorded)))
                continue
            }
            do throws(LedgerError) {
                let found = try self.ledger.digest()
                // One number for people to compare; the factor keeps equal halves apart.
                digest.answer(.success(found.state &* 0x9E37_79B1_85EB_CA87 ^ found.history))
            } catch {
                digest.answer(.failure(.unreadable(error)))
            }
        }
    }
}
