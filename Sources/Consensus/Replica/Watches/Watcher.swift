internal import Flags

/// Names a watch on one client loop.
///
/// Reused after `unsubscribe`.
package struct WatcherSlot: Hashable, Sendable {
    package let rawValue: Int

    package init(_ rawValue: Int) { self.rawValue = rawValue }
}

/// How far a watch has come.
struct Watcher: Sendable {
    /// Counts all watches of the loop: it tells this one from others that had its slot.
    let number: UInt64
    let environment: EnvironmentID
    /// Everything up to here was sent, or was known to the watcher when it came.
    var sent: Revision
    var acknowledged: Revision
    /// Whether changes go straight out; otherwise it must catch up first.
    ///
    /// Of one that is synced, everything after `sent` is on its way in a fan-out.
    var isSynced = false
    /// Whether it must be told that it lacks nothing, because it has heard nothing yet, or only of an
    /// earlier revision than this node had when it came.
    var isUngreeted: Bool
    /// Whether its basis is known to be of this cluster's history, however old it is.
    let isVerified: Bool
    /// Whether it has a place in the queue.
    var isQueued = false
}
