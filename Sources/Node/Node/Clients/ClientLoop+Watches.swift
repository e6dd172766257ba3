internal import BanderaClientProtocol
internal import BanderaWire
internal import Doors
internal import FlagStore
internal import Flags
internal import Logging
internal import Measurement
internal import Replica
internal import Service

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
            throw .noEnvironment(request.environment)
        }
        try client.prepare()
        let isPerson = try self.caller(of: client.call).authority.role.isHuman
        let counted = try self.countWatch(request.environment.organization)
        do throws(Status) {
            let watch = try self.watches.open(client, request, isPerson: isPerson, counted: counted)
            self.updateWatching()
            if self.watches.isAhead(watch) {
                self.askReadIndex {
                    if case .success(let revision) = $0 { self.confirmed(revision, basisOf: watch) }
                }
            }
        } catch {
            if let counted { self.services.watches.giveBack(counted) }
            throw error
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

    /// Counts a watch of an organization that may have only so many on a node.
    ///
    /// - Returns: the organization; `nil` when it has no quota.
    private func countWatch(_ organization: String) throws(Status) -> String? {
        let quota = self.store.quotas(of: organization)?.watches ?? 0
        guard quota > 0 else { return nil }
        guard self.services.watches.take(organization, max: Int(quota)) else {
            throw Status(
                code: .resourceExhausted,
                message: "\(organization) has \(quota) watches on this node, as many as its quota "
                    + "allows; end some, connect to another node, or ask for a higher quota",
                detail: ErrorDetail(reason: .quotaExceeded)
            )
        }
        return organization
    }

    func acknowledge(_ progress: WatchAcknowledgement, of call: any ServiceCall) -> Bool {
        self.watches.acknowledge(progress, of: call)
    }

    func ended(_ watch: WatchServer.Watch) {
        if let organization = watch.counted { self.services.watches.giveBack(organization) }
        self.updateWatching()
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
