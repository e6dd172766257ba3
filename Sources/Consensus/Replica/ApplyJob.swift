internal import FlagStore
internal import Flags

/// A command with so many parts that another thread applies it, while the replica goes on with consensus.
///
/// On the replica's own thread it would delay heartbeats, and cause an election.
package struct ApplyJob: Sendable {
    /// The state before the command, and after `performed` the state after it.
    private(set) var store: FlagStore
    let write: LoggedWrite
    let revision: Revision
    /// `nil` before `performed`.
    private(set) var applied: Applied?

    init(_ write: LoggedWrite, at revision: Revision, on store: FlagStore) {
        (self.write, self.revision, self.store) = (write, revision, store)
    }

    /// Applies the command; any thread can.
    package consuming func performed() -> ApplyJob {
        let (write, revision) = (self.write, self.revision)
        self.applied = self.store.apply(write, at: revision)
        return self
    }
}
