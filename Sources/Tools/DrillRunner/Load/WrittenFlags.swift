internal import Flags
internal import Synchronization

/// The writes of a drill: their numbers, and the revisions at which they were acknowledged.
final class WrittenFlags: Sendable {
    /// An acknowledged write.
    struct Write: Sendable {
        let number: UInt64
        let revision: Revision
        /// By the monotonic clock.
        let at: UInt64
    }

    private struct State {
        var next: UInt64 = 0
        var acknowledged: [Write] = []
        /// When the write of a revision was acknowledged.
        var moments: [Revision: UInt64] = [:]
    }

    private let state = Mutex(State())

    /// The number of a new write.
    func next() -> UInt64 {
        self.state.withLock { state in
            defer { state.next += 1 }
            return state.next
        }
    }

    /// A majority has the write on disk.
    func acknowledged(_ number: UInt64, _ revision: Revision) {
        let write = Write(number: number, revision: revision, at: DrillRecorder.now)
        self.state.withLock { state in
            state.acknowledged.append(write)
            state.moments[revision] = write.at
        }
    }

    /// How long ago the write of a revision was acknowledged; 0 when it was not yet.
    func age(of revision: Revision, at moment: UInt64) -> UInt64 {
        self.state.withLock { state in
            state.moments[revision].map { max(moment, $0) - $0 } ?? 0
        }
    }

    /// The same of the first write after a revision.
    func age(ofFirstAfter revision: Revision, at moment: UInt64) -> UInt64 {
        self.state.withLock { state in
            let first = state.acknowledged.lazy.filter { $0.revision > revision }.map(\.at).min()
            return first.map { max(moment, $0) - $0 } ?? 0
        }
    }

    /// The revision of the last write that was acknowledged before a moment.
    func last(before moment: UInt64) -> Revision {
        self.state.withLock { state in
            state.acknowledged.last { $0.at < moment }?.revision ?? .zero
        }
    }

    /// All that were acknowledged.
    var all: [Write] { self.state.withLock { $0.acknowledged } }
}
