internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Ledger
internal import Logging
internal import PeerProtocol
internal import Raft
internal import Service
internal import Synchronization
internal import WebClient

/// The effects that notifications need.
///
/// Each returns at once when its task is cancelled, so that no receiver delays the stop of a node.
struct NotificationHost: Sendable {
    let feature: NotificationsFeature
    let base: any FeatureHost
    /// The organization whose channel it serves; empty for the operator's channels.
    var organization = ""

    var node: NodeProfile { self.base.node }
    var id: UInt64 { self.node.id }
    var now: Timestamp { self.base.now }
    var metrics: NotificationMetrics { self.feature.metrics }

    /// `nil` while the cluster's format level has no notifications.
    func observe() async -> ClusterObservation? {
        guard let report = try? await self.base.nodes(), let store = await self.store(),
            store.cluster.format >= FormatLevel.epochs
        else { return nil }
        let local = self.node.local
        var cluster = ClusterObservation(node: self.id, now: self.now)
        cluster.settings = self.feature.settings.withLock { $0 }
        cluster.leader = report.vitals(of: local)?.leader?.rawValue
        cluster.members = report.statuses(seenFrom: local)
        cluster.state = store.cluster.notifications
        cluster.applied = store.applied
        if store.cluster.format >= FormatLevel.events {
            cluster.drill = self.node.drill(in: store, at: cluster.now) ?? ""
            cluster.brokenLinks = report.links.filter(\.isBroken)
        }
        let health = self.feature.localHealth()
        cluster.isBackupFailing = health.isBackupFailing
        for var incident in health.expiringCertificates {
            incident.drill = cluster.drill
            cluster.certificates.append(incident)
        }
        return cluster
    }

    /// The state that this node has applied; `nil` if the node stops.
    func store() async -> FlagStore? { try? await self.base.state() }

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
        guard let store = await self.store(), store.cluster.format >= FormatLevel.epochs else {
            return false
        }
        // A write that a leader took before it lost its quorum has no result until there is a new
        // leader, and the channel must report that loss meanwhile.
        let revision = try? await self.base.runtime.within(
            .milliseconds(NotificationLimits.writeTimeout)
        ) {
            try await self.base.commit(WriteRequest(command: command)).get()
        }
        return revision != nil
    }

    /// `nil` if the history cannot be read now.
    func events(
        _ filter: EventFilter,
        after cursor: UInt64,
        through revision: Revision,
        limit: Int
    ) async -> FeedPage<NotificationEvent>? {
        guard let store = await self.store() else { return nil }
        return await self.base.readHistory(of: store) { ledger in
            try ledger.feed(kinds: filter.rowKinds, after: cursor, through: revision, limit: limit)
            {
                filter.event(of: $0, parts: $1, in: store)
            }.withImpacts(store, ledger)
        }
    }

    /// Makes one attempt; `nil` if it succeeds.
    func send(_ batch: EventBatch, to channel: ChannelSettings) async -> DeliveryFailure? {
        let writer = MessageWriter(
            channel: channel,
            cluster: self.node.cluster,
            link: self.feature.link(batch.first),
            now: self.now
        )
        let client = self.feature.web(channel.authorityPath, NotificationLimits.timeout)
        let attempt = { @Sendable () async -> DeliveryFailure? in
            do throws(WebClientError) {
                switch writer.message(for: batch) {
                case .request(let request):
                    let response = try await client.send(request)
                    return DeliveryFailure(
                        status: response.status,
                        retryAfterSeconds: response.retryAfterSeconds
                    )
                case .mail(let mail):
                    try await client.send(mail)
                    return nil
                }
            } catch {
                return DeliveryFailure(error.message, isContentRejected: error.isContentRejected)
            }
        }
        do {
            return try await self.base.runtime.inBackground(attempt)
        } catch {
            return DeliveryFailure("the node stops")
        }
    }

    /// The same for a channel of an organization, under the operator's current settings.
    func send(_ batch: EventBatch, to channel: TenantChannel) async -> DeliveryFailure? {
        let tenants = self.feature.tenants
        guard let settings = try? channel.settings(tenants) else {
            return channel.refusal(under: tenants)
        }
        return await self.send(batch, to: settings)
    }

    /// The host for the channels of an organization.
    func serving(_ organization: String) -> NotificationHost {
        NotificationHost(feature: self.feature, base: self.base, organization: organization)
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
                page.end = event.row
                page.hasMore = true
                break
            }
        }
        return page
    }
}
