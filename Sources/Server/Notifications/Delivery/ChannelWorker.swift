internal import FlagStore
internal import Flags
internal import Ledger

/// Sends the events of one channel, in order.
struct ChannelWorker {
    private let host: NotificationHost
    private var channel: ChannelSettings
    private var progress: ChannelProgress
    /// The revision through which no event is left.
    private var drained: Revision?
    private var leaderLoss = IncidentDebounce()
    /// The loss of the leader, if this node has reported it; it cannot be replicated.
    private var reported: [NodeIncident] = []
    private var nextRefresh = Pause()
    private var repeated = RepeatedEvents()

    init(_ channel: ChannelSettings, host: NotificationHost) {
        self.host = host
        self.channel = channel
        self.progress = ChannelProgress(channel: channel.name, node: host.id)
    }

    mutating func work(_ cluster: ClusterObservation) async {
        let name = self.channel.name
        if let reloaded = cluster.settings[name], reloaded != self.channel {
            self.channel = reloaded
            self.progress.resetBackoff()
        }
        self.progress.spacing = self.channel.spacing
        let isSender = cluster.sender(for: name) == cluster.node
        if !isSender { self.host.metrics.setOldest(nil, of: name) }
        await self.reportLeaderLoss(cluster, isSender: isSender)
        if cluster.leader != nil,
            let stored = cluster.state.channels.first(where: { $0.name == name })
        {
            self.progress.adopt(stored.cursor)
            // What is sent but not saved is sent again after a crash, so it must not grow.
            if isSender, self.progress.unsaved.isEmpty {
                await self.sendHistory(through: cluster.applied)
            }
            if let report = self.progress.report(at: self.host.now),
                await self.host.write(.progress(report))
            {
                self.progress.saved(at: self.host.now)
            }
        }
        // A refresh must not overtake the queue.
        if isSender, cluster.leader == nil || self.drained == cluster.applied {
            await self.refresh(cluster.state.incidents + self.reported)
        }
    }

    private mutating func sendHistory(through revision: Revision) async {
        guard self.drained != revision, self.progress.isDue(at: self.host.now),
            let page = await self.host.events(
                self.channel.filter,
                after: self.progress.cursor,
                through: revision,
                limit: self.channel.spacing > 0
                    ? NotificationLimits.pacedPageMax : NotificationLimits.pageMax
            )
        else { return }
        let host = self.host
        let channel = self.channel
        var delivered: [EventBatch] = []
        let waiting = await self.progress.send(page, batchMax: channel.batchMax, on: host) {
            batch in
            let failure = await host.send(batch, to: channel)
            if failure == nil { delivered.append(batch) }
            return failure
        }
        for batch in delivered { self.remember(batch) }
        self.host.metrics.setOldest(waiting?.time, of: channel.name)
        if waiting == nil, !page.hasMore { self.drained = revision }
    }

    private mutating func reportLeaderLoss(_ cluster: ClusterObservation, isSender: Bool) async {
        let isLost = cluster.leader == nil && (isSender || !self.reported.isEmpty)
        let changes = self.leaderLoss.changes(
            observed: isLost ? [cluster.incident(.noLeader, of: cluster.node)] : [],
            open: self.reported,
            delay: cluster.settings.healthDelayMilliseconds,
            now: cluster.now
        )
        guard let change = changes.first, self.progress.isDue(at: self.host.now) else { return }
        let event = NotificationEvent(change, now: cluster.now)
        guard self.channel.filter.matches(event), await self.attempt(EventBatch(event)) else {
            return
        }
        self.reported = change.isResolved ? [] : [change]
    }

    private mutating func refresh(_ open: [NodeIncident]) async {
        let now = self.host.now
        guard self.channel.needsRefresh, self.nextRefresh.isOver(at: now) else { return }
        self.nextRefresh = Pause(NotificationLimits.refreshInterval, from: now)
        let events = self.repeated.events(open: open, now: now).filter(self.channel.filter.matches)
        guard let batch = EventBatch(events),
            let failure = await self.host.send(batch, to: self.channel)
        else { return }
        self.host.report(
            batch.delivery(to: self.channel.name, from: self.host.id, failure: failure, now: now)
        )
    }

    private mutating func attempt(_ batch: EventBatch) async -> Bool {
        let failure = await self.host.send(batch, to: self.channel)
        if failure == nil { self.remember(batch) }
        return self.progress.finish(batch, failure: failure, on: self.host)
    }

    private mutating func remember(_ batch: EventBatch) {
        if self.channel.needsRefresh { self.repeated.add(batch, deliveredAt: self.host.now) }
    }
}

extension ChannelProgress {
    /// Makes one round of attempts.
    ///
    /// - Returns: the first event of the page that still waits.
    mutating func send(
        _ page: FeedPage<NotificationEvent>,
        batchMax: Int,
        on host: NotificationHost,
        attempt: (EventBatch) async -> DeliveryFailure?
    ) async -> NotificationEvent? {
        var queue = page.items[...]
        if let dropped = self.dropExpired(&queue, now: host.now) { host.report(dropped) }
        // A short round saves often, and stops soon when another node takes over.
        let end = ContinuousClock.now + .milliseconds(NotificationLimits.interval)
        for _ in 0..<NotificationLimits.roundAttemptsMax {
            guard self.isDue(at: host.now), let batch = EventBatch(queue.prefix(batchMax)) else {
                break
            }
            let failure = await attempt(batch)
            guard self.finish(batch, failure: failure, on: host) else { break }
            queue.removeFirst(batch.events.count)
            if end < .now { break }
        }
        if queue.isEmpty { self.skip(to: page.end) }
        return queue.first
    }

    /// - Returns: whether the batch needs no further attempt.
    fileprivate mutating func finish(
        _ batch: EventBatch,
        failure: DeliveryFailure?,
        on host: NotificationHost
    ) -> Bool {
        guard !Task.isCancelled else { return false }
        let delivery = self.attempted(batch, failure: failure, now: host.now)
        host.report(delivery)
        return delivery.result != .failed
    }
}
