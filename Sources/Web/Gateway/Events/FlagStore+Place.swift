internal import FlagStore
internal import Flags

extension FlagStore {
    /// The current revision with its epoch.
    var place: EventPlace {
        EventPlace(revision: self.applied, epoch: self.cluster.epoch(at: self.applied))
    }
}
