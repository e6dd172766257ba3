internal import BanderaClientProtocol
internal import BanderaWire
internal import Doors
internal import FlagStore
internal import Flags
internal import Logging
internal import Measurement
internal import Relaying
internal import Replica
internal import Service
internal import Subscribers

extension ClientLoop {
    /// Opens a watch, once this node has what the caller insists on.
    func watch(_ client: any WatchClient, _ request: WatchRequest) throws(Status) {
        try self.checkCurrent(for: request)
        guard request.isStrict else { return try self.openWatch(client, request) }
        self.whenReadable(Freshness(atLeast: request.from), for: client.call) { () throws(Status) in
            try self.openWatch(client, request)
        }
    }

    /// Adds a watch and sends it what it lacks.
    private func openWatch(_ client: any WatchClient, _ request: WatchRequest) throws(Status) {
        guard self.store.hasEnvironment(request.environment) else {
            // What a node has not applied it cannot deny: one that has just joined has nothing yet,
            // and a client may know more than the node (etcd#20221).
            let known = max(request.hasBasis ? request.from : .zero, Revision(1))
            guard self.store.applied >= known else {
                throw Status(
                    code: .unavailable,
                    message: "this node has not applied revision \(known) yet; ask another"
                )
            }
            throw .noEnvironment(request.environment).marked(by: self.store)
        }
        let watch = try self.watches.open(
            client,
            request,
            by: try self.caller(of: client.call),
            quota: self.store.quotas(of: request.environment.organization)?.watches ?? 0
        )
        self.updateWatching()
        guard self.watches.isAhead(watch) else { return }
        self.askReadIndex {
            if case .success(let revision) = $0 { self.confirmed(revision, basisOf: watch) }
        }
    }

    /// The cluster has got as far as `revision`, at least, and so has this node.
    func confirmed(_ revision: Revision, basisOf watch: WatchServer.Watch) {
        guard self.watches.confirmed(revision, basisOf: watch) else { return }
        self.services.logger.notice(
            "a watch starts anew: it named a revision that this cluster never had",
            metadata: ["from": "\(watch.request.from)", "applied": "\(self.store.applied)"]
        )
    }

    func acknowledge(_ progress: WatchAcknowledgement, of call: any ServiceCall) -> Bool {
        self.watches.acknowledge(progress, of: call)
    }

    func deliver(_ acknowledgement: StreamAcknowledgement, then finish: @escaping (Status?) -> Void)
    {
        let failure = self.services.deliver(acknowledgement)
        guard acknowledgement.server != self.profile.id else { return finish(failure) }
        // A relay that this node has fed may have moved to another.
        let (peers, host) = (self.services.features.subscribers.peers, NodeHost(self))
        self.spawn(for: nil) {
            try await peers.forward(acknowledgement, on: host)
        } then: { result in
            guard failure != nil, case .failure(let status) = result else { return finish(nil) }
            finish(status)
        }
    }

    /// Tells of the urgent changes whose delivery is known.
    func reportDeliveries() {
        guard self.watches.hub.hasDeliveries else { return }
        self.watches.hub.now = self.now
        for delivery in self.watches.hub.takeDeliveries() {
            self.services.usage.delivered(delivery)
        }
    }

    func resumeWatch(of call: any ServiceCall) { self.watches.resume(call) }
}
