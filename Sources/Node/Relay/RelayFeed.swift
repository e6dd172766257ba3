internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import NIOCore
internal import Node
internal import Relaying
internal import Replica
internal import Subscribers

/// One environment of a relay: the watch that brings its flags, and the watches that they go out to.
final class RelayFeed: WatchTap {
    let environment: EnvironmentID
    unowned let relay: RelayLoop
    let upstream: Upstream
    let watches: WatchServer
    let usage: RelayUsage
    /// The credentials to accept, with the relays between this one and the cluster; `nil` until they are known.
    var grant: RelaySyncResponse?
    /// Why the cluster no longer gives this relay the environment.
    var refusal: Status?
    /// Whether the log says that another cluster refuses the relay.
    var hasMetOtherCluster = false
    /// Whether the flags come through a circle of relays, or through too many.
    var isInCircle = false
    /// Tells the announcements on the current connection from earlier ones.
    var generation = 0
    /// The IDs of the tokens that clients have shown since the last announcement.
    var usedTokens: Set<String> = []
    var confirmations = Confirmations()
    var sharing = Sharing()
    /// The acknowledgements that wait for the upstream's receipt.
    var forwardedCount = 0
    private(set) var topology: TopologyResponse?
    private var freshness = Currency.cached
    private var staleness: StalenessWatch
    /// The last acknowledgement that was sent on this connection.
    private var acknowledged: WatchAcknowledgement?
    /// Final tallies for which the watch had no credit.
    private var unsent: [WatchAcknowledgement] = []
    /// The revision up to which the watch has brought everything.
    private var received = Revision.zero

    init(_ environment: EnvironmentID, from upstream: Upstream, on relay: RelayLoop) {
        self.environment = environment
        self.upstream = upstream
        self.relay = relay
        self.staleness = StalenessWatch(hasState: true, now: relay.eventLoop.now)
        self.usage = RelayUsage(
            environment: environment,
            upstream: upstream,
            metrics: relay.usageCounts
        )
        self.watches = WatchServer(
            store: FlagStore(),
            on: relay.eventLoop,
            ring: relay.ring,
            time: relay.time,
            workers: relay.workers,
            metrics: relay.metrics,
            levels: relay.registry.levels,
            counts: relay.watchCounts,
            directory: relay.subscribers
        )
        self.watches.onProgress = { [unowned self] in self.reportFinishedDeliveries() }
        self.watches.catchUp = { [unowned self] done in self.whenCurrent { _ in done() } }
    }

    var store: FlagStore { _read { yield self.watches.store } }

    var hasFlags: Bool { self.store.hasEnvironment(self.environment) }

    var isServing: Bool { self.grant != nil && self.hasFlags }

    /// Whether the relay has lost the cluster, or has not reached it since its start.
    var isBehind: Bool { self.freshness != .live || self.isInCircle }

    var isStale: Bool { self.isBehind || self.staleness.isInDoubt(at: self.relay.eventLoop.now) }

    /// Whether the relay has just started or was frozen, and expects current flags soon.
    func isConfirming(at now: NIODeadline) -> Bool {
        self.staleness.isConfirming(at: now) && self.isServing
    }

    /// Asks the leader whether the flags are current, if that is in doubt.
    func checkStaleness() {
        let now = self.relay.eventLoop.now
        guard self.staleness.tick(now) else { return }
        self.whenCurrent { self.staleness.read(since: now, succeeded: (try? $0.get()) != nil) }
    }

    // MARK: The watch

    /// Announced relays would be able to find each other.
    var discoversRelays: Bool { self.relay.configuration.identity == nil }

    func watchOpened() {
        self.acknowledged = nil
        self.unsent = []
        self.received = .zero
        self.generation += 1
        self.repeatConfirmations()
        self.relay.subscribers.reshare(self.environment, includingKept: true)
        self.sync(self.generation)
    }

    func received(
        _ outcome: WatchReceiver.Outcome,
        _ ruleset: Ruleset,
        epoch: UInt64,
        isCoalesced: Bool
    ) {
        let wasServing = self.isServing
        var hidesChanges = isCoalesced
        switch outcome {
        case .replaced:
            if ruleset.revision < self.store.applied {
                self.relay.subscribers.forgetRevisions(of: self.environment)
            }
            self.watches.replace(by: FlagStore(mirroring: ruleset, epoch: epoch))
            hidesChanges = true
        case .changed(let changes):
            var store = self.store
            store.mirror(changes, of: ruleset, epoch: epoch)
            self.watches.adopt(
                Publication(store: store, changes: changes),
                committedAt: DurationRecorder.now
            )
        case .advanced: self.advance(to: ruleset.revision, epoch: epoch)
        case .nothing: guard self.isServing else { return }
        case .broken, .valuesChanged: return
        }
        if hidesChanges {
            self.watches.hub.awaitDelivery(of: ruleset.revision, in: self.environment)
        }
        self.received = ruleset.revision
        if self.isServing != wasServing || outcome == .replaced { self.relay.rebuildDirectory() }
        self.relay.advanceDirectory(to: self.store)
        self.settleConfirmations()
        self.reportFinishedDeliveries()
    }

    /// Notes that nothing has changed up to a revision.
    func advance(to revision: Revision, epoch: UInt64) {
        var store = self.store
        store.advance(to: revision, epoch: epoch)
        self.watches.adopt(Publication(store: store, changes: []), committedAt: nil)
    }

    func published(_ freshness: Currency) {
        let wasLive = self.freshness == .live
        self.freshness = freshness
        if freshness == .live, !wasLive { self.checkStaleness() }
        if freshness == .stale { self.failConfirmations() }
    }

    func learned(_ topology: TopologyResponse) {
        if topology.nodeAddresses != self.topology?.nodeAddresses {
            self.saveNodes(topology.nodeAddresses)
        }
        self.topology = topology
        if topology.time != 0 { self.relay.time.follow(Timestamp(milliseconds: topology.time)) }
    }

    func watchEnded(_ status: Status) { self.refused(status) }

    // MARK: Acknowledgements

    /// Tells the upstream how far the subscribers are; called several times a second.
    ///
    /// No revision is acknowledged as a whole while an urgent change is still on its way.
    func reportProgress() {
        self.noteProgress()
        self.watches.hub.now = self.relay.now
        let progress = self.watches.hub.deliveryProgress
        _ = self.watches.hub.takeDeliveries()
        self.unsent += progress.filter { $0.tally?.isPending == false }
        while let first = self.unsent.first, self.send(first) { self.unsent.removeFirst() }
        // Without a connection, nobody waits for them.
        if !self.upstream.isConnected { self.unsent = [] }
        for pending in progress where pending.tally?.isPending == true { _ = self.send(pending) }
        guard self.unsent.isEmpty, !self.watches.hub.hasDeliveries, self.received > .zero else {
            return
        }
        let count = self.watches.hub.subscriberCount
        let tally = RelayTally(subscribers: count, acknowledged: count)
        _ = self.send(WatchAcknowledgement(revision: self.received, tally: tally))
    }

    /// Reports at once when the last subscriber has an urgent change.
    private func reportFinishedDeliveries() {
        self.sharing.hasProgress = true
        guard inPlace(&self.watches.hub, { $0.hasDeliveries }), !self.watches.hasHubWork,
            self.watches.hub.deliveryProgress.first?.tally?.isPending != true
        else { return }
        self.reportProgress()
    }

    private func send(_ progress: WatchAcknowledgement) -> Bool {
        guard progress != self.acknowledged else { return true }
        guard self.upstream.acknowledge(progress) else { return false }
        self.acknowledged = progress
        return true
    }
}

@available(*, unavailable)
extension RelayFeed: Sendable {}
