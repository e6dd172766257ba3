internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import Doors
internal import FlagStore
internal import Flags
internal import Logging
internal import Replica

/// Whether what a watch continues from is a state of this cluster as it is now.
///
/// A cluster that was restored from a backup counts on from an earlier revision. Its clients come
/// back with revisions of its former life, which may be given again to other changes.
extension ClientLoop {
    /// The revision that a watch may continue from; `nil` when it has to start anew.
    func basis(of request: WatchRequest) -> Revision? {
        guard request.hasBasis, !self.isForeign(request) else { return nil }
        return request.from
    }

    /// Whether the client saw another state under this revision.
    private func isForeign(_ request: WatchRequest) -> Bool {
        guard request.epoch != 0, request.from <= self.store.applied else { return false }
        return self.store.cluster.epoch(at: request.from) != request.epoch
    }

    /// Asks the leader about a watch that names a later revision than this node has: either the node
    /// is behind, or there is no such revision any more.
    ///
    /// The watch is open meanwhile, so that moving to a node that is a moment behind costs nothing.
    func confirmBasis(of watch: WatchConnections.Watch) {
        guard watch.request.hasBasis, watch.request.from > self.store.applied else { return }
        self.ask(.basis(watch)) { .read($0) }
    }

    /// The cluster has got as far as `revision`, at least, and so has this node.
    func confirmed(_ revision: Revision, basisOf watch: WatchConnections.Watch) {
        guard watch.client != nil, watch.request.from > revision || self.isForeign(watch.request)
        else { return }
        self.surroundings.logger.notice(
            "a watch starts anew: it named a revision that this cluster never had",
            metadata: ["from": "\(watch.request.from)", "applied": "\(self.store.applied)"]
        )
        self.hub.restart(watch.slot)
        self.scheduleTurn()
    }
}
