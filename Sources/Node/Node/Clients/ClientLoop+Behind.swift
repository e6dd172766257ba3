internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import NIOCore
internal import Service

/// How a node that is cut off from the cluster, or behind it, sends its clients to other nodes.
///
/// It still answers reads and evaluations, and a client without flags gets those that are here: old
/// flags are better than none.
extension ClientLoop {
    /// Whether answers from this node's state may be old.
    var isStale: Bool { self.isBehind || self.staleness.isInDoubt(at: self.eventLoop.now) }

    var isConfirming: Bool { !self.isBehind && self.staleness.isConfirming(at: self.eventLoop.now) }

    /// Asks the leader whether the state is current, if that is in doubt.
    func checkStaleness() {
        let now = self.eventLoop.now
        guard self.staleness.tick(now) else { return }
        self.askReadIndex { self.staleness.read(since: now, succeeded: (try? $0.get()) != nil) }
    }

    /// Ends the watches of all clients that have flags: they go on at another node, from the revision
    /// that they have.
    func sendWatchesElsewhere() {
        guard self.isBehind else { return }
        self.watches.sendElsewhere(.nodeBehind(retryAfter: NodeLimits.behindRetryMilliseconds))
    }

    /// Refuses the watch of a client that has flags; they may be newer than those here.
    func checkCurrent(for request: WatchRequest) throws(Status) {
        // A client that watches values says what it has, but always begins with all of them.
        if request.hasBasis || request.from > .zero { try self.checkCurrent() }
    }

    func checkCurrent() throws(Status) {
        if self.isBehind { throw .nodeBehind(retryAfter: NodeLimits.behindRetryMilliseconds) }
    }
}
