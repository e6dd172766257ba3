internal import FlagStore
internal import Flags
internal import Ledger
internal import Logging
internal import NIOCore
internal import Notifications
internal import Panel
internal import PeerProtocol
internal import Raft
internal import WebClient

/// The effects that notifications need.
///
/// Each returns at once when its task is cancelled, so that no receiver delays the stop of a node.
struct NotificationHost: Sendable {
    let loop: NIOLoopBound<ClientLoop>
    @Indirect private(set) var node: ClientLoop.Surroundings
    /// The organization whose channel it serves; empty for the operator's channels.
    var organization = ""

    var id: UInt64 { self.node.local.id.rawValue }
    var now: Timestamp { self.node.time.now }
    var metrics: NotificationMetrics { self.node.notifier.metrics }

    /// `nil` while the cluster's format level has no notifications.
    func observe() async -> ClusterObservation? {
        await Self.wait(otherwise: nil) { done in
            self.loop.eventLoop.execute { self.loop.value.observeCluster(then: done) }
        }
    }

    /// The state that this node has applied; `nil` if the node stops.
    func store() async -> FlagStore? {
        await Self.wait(otherwise: nil) { done in
            self.loop.eventLoop.execute { done(self.loop.value.store) }
        }
    }

    /// - Returns: whether the change is known to be committed.
    func write(_ change: NotificationChange) async -> Bool {
        await self.write(command: .cluster(ClusterCommand(.notifications(change))))
    }

    /// - Returns: whether the change is known to be committed.
    func write(_ change: ResourceChange) async -> Bool {
        await self.write(command: .tenancy(TenancyCommand(kind: .changeResources(change))))
    }

    /// Adds progress to the log of an organization's channel.
    ///
    /// - Returns: whether it is committed, or the channel was removed.
    func write(_ progress: NotificationProgress, of channel: TenantChannel) async -> Bool {
        guard let store = await self.store() else { return false }
        guard store.channel(channel.name, of: channel.organization)?.created == channel.created
        else { return true }
        return await self.write(ChannelLog(of: channel, in: store).recording(progress))
    }

    private func write(command: Command) async -> Bool {
        await Self.wait(otherwise: false) { done in
            self.loop.eventLoop.execute {
                // A write that a leader took before it lost its quorum has no result until there is a new
                // leader, and the channel must report that loss meanwhile.
                let timeout = self.loop.eventLoop.scheduleTask(
                    in: .milliseconds(NotificationLimits.writeTimeout)
                ) { done(false) }
                self.loop.value.submit(notifying: command) { isCommitted in
                    timeout.cancel()
                    done(isCommitted)
                }
            }
        }
    }

    /// `nil` if the history cannot be read now.
    func events(
        _ filter: EventFilter,
        after cursor: UInt64,
        through revision: Revision,
        limit: Int
    ) async -> FeedPage<NotificationEvent>? {
        guard let store = await self.store() else { return nil }
        return await self.readHistory(of: store) { ledger in
            try ledger.feed(kinds: filter.rowKinds, after: cursor, through: revision, limit: limit)
            {
                filter.event(of: $0, parts: $1)
            }.withImpacts(store, ledger)
        }
    }

    /// Reads the records once they hold what `store` does; `nil` if they cannot be read now.
    func readHistory<Found: Sendable>(
        of store: FlagStore,
        _ find: @escaping @Sendable (Ledger) throws -> Found
    ) async -> Found? {
        await Self.wait(otherwise: nil) { (done: @escaping @Sendable (Found?) -> Void) in
            let read = LedgerThread.Read(atLeast: store.applied) { ledger in
                guard let ledger else { return done(nil) }
                do {
                    done(try find(ledger))
                } catch {
                    self.node.logger.error(
                        "cannot read the history for notifications",
                        metadata: ["error": "\(error)"]
                    )
                    done(nil)
                }
            }
            if !self.node.ledger.submit(.read(read)) { done(nil) }
        }
    }

    /// Makes one attempt; `nil` if it succeeds.
    func send(_ batch: EventBatch, to channel: ChannelSettings) async -> DeliveryFailure? {
        let writer = MessageWriter(
            channel: channel,
            cluster: self.node.cluster,
            link: self.link(to: batch.first),
            now: self.now
        )
        let client = WebClient(
            authorityPath: channel.authorityPath,
            timeoutMilliseconds: NotificationLimits.timeout
        )
        return await Self.wait(otherwise: DeliveryFailure("the node stops")) { done in
            Task {
                do throws(WebClientError) {
                    switch writer.message(for: batch) {
                    case .request(let request):
                        let response = try await client.send(request)
                        done(
                            DeliveryFailure(
                                status: response.status,
                                retryAfterSeconds: response.retryAfterSeconds
                            )
                        )
                    case .mail(let mail):
                        try await client.send(mail)
                        done(nil)
                    }
                } catch {
                    done(DeliveryFailure(error.message, isContentRejected: error.isContentRejected))
                }
            }
        }
    }

    /// The same for a channel of an organization, under the operator's current settings.
    func send(_ batch: EventBatch, to channel: TenantChannel) async -> DeliveryFailure? {
        let tenants = self.node.notifier.tenants
        guard let settings = try? channel.settings(tenants) else {
            return channel.refusal(under: tenants)
        }
        return await self.send(batch, to: settings)
    }

    /// The host for the channels of an organization.
    func serving(_ organization: String) -> NotificationHost {
        NotificationHost(loop: self.loop, node: self.node, organization: organization)
    }

    /// Counts and logs an attempt.
    func report(_ delivery: NotificationDelivery) {
        var metadata: Logger.Metadata = [
            "channel": "\(delivery.channel)", "id": "\(delivery.id)", "event": "\(delivery.event)",
            "count": .stringConvertible(delivery.count), "error": "\(delivery.error)",
        ]
        guard self.organization.isEmpty else {
            // A tenant's receiver is no fault of the cluster.
            metadata["organization"] = "\(self.organization)"
            metadata["result"] = "\(delivery.result.rawValue)"
            return self.node.logger.debug("notification of an organization", metadata: metadata)
        }
        self.metrics.count(delivery)
        switch delivery.result {
        case .delivered: self.node.logger.debug("notification delivered", metadata: metadata)
        case .failed: self.node.logger.warning("notification failed", metadata: metadata)
        case .dropped: self.node.logger.error("notification dropped", metadata: metadata)
        }
    }

    private func link(to event: NotificationEvent) -> String? {
        guard let origin = self.node.web?.url else { return nil }
        if let set = event.changeSet, set.count > 1, let place = event.flag?.environment {
            return origin + PanelAddress.link(toRevisions: set.revisions, in: place)
        }
        return switch event.subject {
        case .alert(let alert): origin + PanelAddress.link(to: alert)
        case .flag(let environment, let key, _):
            origin + PanelAddress.link(toFlag: key, in: environment)
        case .incident, .test: nil
        }
    }

    /// The value that `start` passes to its callback, or `fallback` if the task is cancelled first.
    private static func wait<Found: Sendable>(
        otherwise fallback: Found,
        _ start: (@escaping @Sendable (Found) -> Void) -> Void
    ) async -> Found {
        guard !Task.isCancelled else { return fallback }
        let (stream, continuation) = AsyncStream<Found>.makeStream()
        start { continuation.yield($0) }
        for await found in stream { return found }
        return fallback
    }
}

extension FeedPage<NotificationEvent> {
    /// Adds the impact on users to the changes; ends the page early if that takes long.
    fileprivate func withImpacts(_ store: FlagStore, _ ledger: Ledger) -> Self {
        let deadline = ContinuousClock.now + .milliseconds(NotificationLimits.impactTime)
        var page = self
        page.items = []
        for event in self.items {
            let described = event.withImpact(in: store) {
                try ledger.flag($0, $1, asOf: $2, limit: NotificationLimits.laterChangesMax)
            } pastSegment: {
                try ledger.segment($0, $1, replacedAfter: $2)
            }
            if let described { page.items.append(described) }
            if deadline < .now {
                (page.end, page.hasMore) = (event.row, true)
                break
            }
        }
        return page
    }
}
