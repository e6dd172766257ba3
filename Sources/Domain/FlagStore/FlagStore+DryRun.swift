package import BanderaReleases
package import Flags

/// Changes on a copy of the state, without sessions, quotas and approvals.
extension FlagStore {
    /// The state after a command, and its effects; none if it is refused.
    package func dryRun(
        _ command: Command,
        _ stamp: CommandStamp
    ) -> (store: FlagStore, effects: [Effect]) {
        var copy = self
        copy.time = max(self.time, stamp.time)
        var stamp = stamp
        stamp.reserved = self.revisionsToReserve(for: command)
        let effects = (try? copy.effects(of: command, stamp)) ?? []
        return (copy, effects)
    }

    /// The effects of a proposal's change; none if it is refused.
    package func dryRun(_ proposal: Proposal, _ stamp: CommandStamp) -> [Effect] {
        var copy = self
        copy.time = max(self.time, stamp.time)
        return (try? copy.perform(proposal, as: stamp)) ?? []
    }

    /// The state without a waiting set, so that its plan does not conflict with itself.
    package func without(_ set: ChangeSet) -> FlagStore {
        var store = self
        _ = store.discard(set)
        return store
    }
}
