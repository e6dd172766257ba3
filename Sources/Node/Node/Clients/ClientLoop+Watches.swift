internal import BanderaClientProtocol
internal import BanderaWire
internal import Doors
internal import FlagStore
internal import Flags
internal import NIOCore
internal import Replica
internal import Service

extension ClientLoop {
    /// Opens a watch, once this node has what the caller insists on.
    func watch(_ client: any WatchClient, _ request: WatchRequest) throws(Status) {
        try self.checkCurrent(for: request)
        guard request.isStrict else { return try self.openWatch(client, request) }
        self.whenApplied(request.from, for: client.call) {
            do throws(Status) {
                try self.openWatch(client, request)
            } catch {
                client.call.refuse(error)
            }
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
        let slot = self.hub.subscribe(
            to: request.environment,
            after: self.basis(of: request),
            context: request.context
        )
        guard let slot else {
            if let counted { self.surroundings.watches.giveBack(counted) }
            throw Status(
                code: .resourceExhausted,
                message: "this node serves as many watches as it may; connect to another"
            )
        }
        let watch = self.sink.add(
            client,
            at: slot,
            counted: counted,
            request,
            isPerson: isPerson
        )
        client.call.userState = watch
        self.measureStart(of: watch)
        self.noteLevel(of: watch, sdk: client.sdk)
        self.scheduleTurn()
        self.updateWatching()
        self.confirmBasis(of: watch)
    }

    /// Notes a client that cannot evaluate every flag.
    ///
    /// A person who names no level only looks at flags.
    private func noteLevel(of watch: WatchConnections.Watch, sdk: String) {
        let request = watch.request
        guard request.context == nil, request.level > 0 || !watch.isPerson else { return }
        watch.olderGroup = ClientLevels.Group(
            environment: request.environment,
            level: request.level,
            sdk: sdk
        )
        if let group = watch.olderGroup { self.surroundings.clientLevels.add(group) }
    }

    /// Counts a watch of an organization that may have only so many on a node.
    ///
    /// - Returns: the organization; `nil` when it has no quota.
    private func countWatch(_ organization: String) throws(Status) -> String? {
        let quota = self.store.quotas(of: organization)?.watches ?? 0
        guard quota > 0 else { return nil }
        guard self.surroundings.watches.take(organization, max: Int(quota)) else {
            throw Status(
                code: .resourceExhausted,
                message: "\(organization) has \(quota) watches on this node, as many as its quota "
                    + "allows; end some, connect to another node, or ask for a higher quota",
                detail: ErrorDetail(reason: Refusal.Code.quotaExceeded.rawValue)
            )
        }
        return organization
    }

    /// Keeps quiet watches alive, and ends those of whoever may no longer have them.
    ///
    /// A token was revoked or has expired, or a member has gone.
    ///
    /// - Parameter first: the slot to begin with; some are checked at a time.
    func checkWatches(from first: Int = 0) {
        let end = min(first + NodeLimits.watchChecksMax, self.sink.slotCount)
        guard first < end else { return }
        defer { self.afterCalls { $0.checkWatches(from: end) } }
        for index in first..<end {
            guard let watch = self.sink.watch(at: WatcherSlot(index)), let client = watch.client
            else {
                continue
            }
            do throws(Status) {
                guard self.store.hasEnvironment(watch.request.environment) else {
                    throw .noEnvironment(watch.request.environment)
                }
                // A certificate's right does not change while the connection lasts.
                guard client.call.certificate == nil else { continue }
                let caller = try self.caller(of: client.call)
                try self.surroundings.access.check(caller, makes: .watch(watch.request))
                client.keepAlive()
            } catch {
                self.endWatch(watch)
                client.call.refuse(error)
            }
        }
    }

    func acknowledge(_ progress: WatchAcknowledgement, of call: any ServiceCall) -> Bool {
        // One that comes from another loop can find the watch ended, and its slot taken by another.
        guard let watch = call.userState as? WatchConnections.Watch, watch.client != nil else {
            return false
        }
        if inPlace(&self.hub, { $0.hasDeliveries }) { self.hub.now = self.now }
        self.hub.acknowledge(watch.slot, revision: progress.revision)
        if let committed = watch.pushes?.advance(to: progress.revision) {
            let delay = UInt64(progress.delayMilliseconds) * 1_000_000
            self.metrics.pushes.record(since: committed + delay)
        }
        return true
    }

    func endWatch(_ watch: WatchConnections.Watch) {
        guard watch.client != nil else { return }
        self.hub.unsubscribe(watch.slot)
        self.measureEnd(of: watch)
        self.sink.remove(watch)
        if let group = watch.olderGroup { self.surroundings.clientLevels.remove(group) }
        if let organization = watch.counted { self.surroundings.watches.giveBack(organization) }
        self.updateWatching()
    }

    func resumeWatch(of call: any ServiceCall) {
        guard let watch = call.userState as? WatchConnections.Watch else { return }
        self.hub.resume(watch.slot)
        self.scheduleTurn()
    }
}
