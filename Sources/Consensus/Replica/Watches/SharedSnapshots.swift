internal import BanderaClientProtocol
internal import FlagStore
internal import Flags

/// The snapshots that watches are being sent, and the latest of each environment for a while.
struct SharedSnapshots<Frame> {
    private var snapshots: [UInt64: SharedSnapshot<Frame>] = [:]
    /// Those that a new watch may begin with.
    private var latest: [EnvironmentID: UInt64] = [:]
    private var last: UInt64 = 0
    /// The bytes of all frames that are kept.
    private(set) var keptBytes = 0

    /// How many there are.
    var count: Int { self.snapshots.count }

    /// Begins to send a watch the rules of an environment.
    ///
    /// - Parameters:
    ///   - changed: when the environment changed last, as far as is known.
    ///   - store: what is sent if no snapshot since then is there.
    /// - Returns: the number of the snapshot, and its revision.
    mutating func join(
        _ environment: EnvironmentID,
        changed: Revision,
        _ store: FlagStore
    ) -> (number: UInt64, revision: Revision)? {
        if let number = self.latest[environment], let snapshot = self.snapshots[number],
            snapshot.revision >= changed
        {
            self.snapshots[number]?.readers += 1
            self.snapshots[number]?.isFresh = true
            return (number, snapshot.revision)
        }
        guard let view = store.view(of: environment) else { return nil }
        self.forgetLatest(of: environment)
        self.last += 1
        var snapshot = SharedSnapshot<Frame>(of: environment, view, at: store.applied)
        snapshot.readers = 1
        self.snapshots[self.last] = snapshot
        self.latest[environment] = self.last
        return (self.last, store.applied)
    }

    /// The part of a snapshot that a watch is to be sent next.
    mutating func piece(
        _ index: Int,
        of number: UInt64,
        encode: (WatchEvent) -> Frame
    ) -> SharedSnapshot<Frame>.Piece? {
        guard let before = self.snapshots[number]?.keptBytes else { return nil }
        if self.keptBytes >= ReplicaLimits.snapshotFramesBytesMax { self.forgetUnread() }
        let others = self.keptBytes - before
        let piece = self.snapshots[number]?.piece(
            index,
            bytesMax: max(0, ReplicaLimits.snapshotFramesBytesMax - others),
            encode: encode
        )
        self.keptBytes = others + (self.snapshots[number]?.keptBytes ?? 0)
        return piece
    }

    /// A watch has all of a snapshot, or has gone.
    mutating func leave(_ number: UInt64) {
        guard let snapshot = self.snapshots[number] else { return }
        self.snapshots[number]?.readers -= 1
        guard snapshot.readers == 1, self.latest[snapshot.environment] != number else { return }
        self.remove(number)
    }

    /// The environment changed: nobody begins with its snapshot any more.
    mutating func forgetLatest(of environment: EnvironmentID) {
        guard let number = self.latest.removeValue(forKey: environment),
            self.snapshots[number]?.readers == 0
        else { return }
        self.remove(number)
    }

    /// Forgets the snapshots that nobody is being sent and nobody began with since the last call.
    mutating func forgetIdle() {
        for (environment, number) in self.latest {
            guard let snapshot = self.snapshots[number], snapshot.readers == 0 else { continue }
            if snapshot.isFresh {
                self.snapshots[number]?.isFresh = false
            } else {
                self.forgetLatest(of: environment)
            }
        }
    }

    /// Forgets the snapshots that nobody is being sent.
    private mutating func forgetUnread() {
        for (environment, number) in self.latest where self.snapshots[number]?.readers == 0 {
            self.forgetLatest(of: environment)
        }
    }

    /// No watch may begin with any of them.
    mutating func forgetLatest() {
        for environment in Array(self.latest.keys) { self.forgetLatest(of: environment) }
    }

    private mutating func remove(_ number: UInt64) {
        guard let snapshot = self.snapshots.removeValue(forKey: number) else { return }
        self.keptBytes -= snapshot.keptBytes
    }
}
