package import BanderaClientProtocol
internal import BanderaTLS
package import BanderaWire
package import Doors
package import FlagStore
package import Flags
package import NIOCore
package import Replica
package import Service
package import Subscribers

/// The watches of one store on one event loop, of a node or a relay: it performs what `WatchHub` decides.
package final class WatchServer {
    package typealias Watch = WatchConnections.Watch

    let eventLoop: any EventLoop
    let time: NodeTime
    let workers: Workers
    /// Sends the frames of one turn of the hub; `nil` where each needs its own system call.
    let ring: SendRing?
    package var hub: WatchHub<WatchFrame>
    /// The state that the hub has.
    package private(set) var shared: SharedStore
    package var sink = WatchConnections()
    /// Whether the hub gets a turn by itself.
    var isTurnScheduled = false
    /// Told of each watch that has ended.
    var onEnd: () -> Void = {}
    /// Runs a function once the store has all acknowledged writes, or cannot get them.
    package var catchUp: (@escaping () -> Void) -> Void = { $0() }
    /// Told when watches have taken or acknowledged something.
    package var onProgress: () -> Void = {}
    private let metrics: ClientMetrics
    private let levels: ClientLevels
    private let counts: WatchCounts
    private let directory: SubscriberDirectory
    private var commitTimes = CommitTimes()

    package init(
        store: FlagStore,
        on eventLoop: any EventLoop,
        ring: SendRing?,
        time: NodeTime,
        workers: Workers,
        metrics: ClientMetrics,
        levels: ClientLevels,
        counts: WatchCounts,
        directory: SubscriberDirectory
    ) {
        self.hub = WatchHub(store: store, recentBytesMax: ContainerLimits.current.cacheBytes)
        self.shared = SharedStore(store.guardingEarly)
        self.eventLoop = eventLoop
        self.ring = ring
        self.time = time
        self.workers = workers
        self.metrics = metrics
        self.levels = levels
        self.counts = counts
        self.directory = directory
    }

    package var store: FlagStore {
        _read {
            // Its own reference: the state can be replaced while it is borrowed.
            let shared = self.shared
            yield shared.store
        }
    }

    package var count: Int { inPlace(&self.hub) { $0.count } }

    /// Takes over a new state, and sends its changes.
    ///
    /// - Parameter committedAt: when the oldest of them arrived, by `DurationRecorder.now`.
    package func adopt(_ publication: Publication, committedAt: UInt64?) {
        self.hub.now = self.time.now
        self.shared = SharedStore(publication.store.guardingEarly)
        self.hub.adopt(publication)
        if let committedAt { self.commitTimes.record(publication.changes, at: committedAt) }
        // The answers of this turn go out before the fan-out, which may take long.
        if publication.changes.contains(where: \.isUrgent) {
            self.sendUrgent()
        } else {
            self.scheduleTurn()
        }
    }

    /// Takes over a state that may be of another history, and sends every watch a snapshot.
    package func replace(by store: FlagStore) {
        self.hub.now = self.time.now
        self.shared = SharedStore(store.guardingEarly)
        self.hub.replace(by: store)
        for watch in self.sink.all { watch.subscription.restart() }
        self.scheduleTurn()
    }

    // MARK: Watches

    /// Adds a watch and sends it what it lacks.
    ///
    /// - Parameter quota: the watches that the organization may have on this server; 0 for any number.
    package func open(
        _ client: any WatchClient,
        _ request: WatchRequest,
        by caller: Caller,
        quota: UInt32
    ) throws(Status) -> Watch {
        try client.prepare()
        let isPerson = caller.authority.role.isHuman
        let counted = quota > 0 ? request.environment.organization : nil
        if let counted, !self.counts.take(counted, max: Int(quota)) {
            throw Status(
                code: .resourceExhausted,
                message: "\(counted) has \(quota) watches on this node, as many as its quota "
                    + "allows; end some, connect to another node, or ask for a higher quota",
                detail: ErrorDetail(reason: .quotaExceeded)
            )
        }
        let basis = request.hasBasis && !self.isForeign(request) ? request.from : nil
        let slot = self.hub.subscribe(
            to: request.environment,
            after: basis,
            isVerified: request.epoch != 0 && request.from <= self.store.applied,
            context: request.context
        )
        guard let slot else {
            if let counted { self.counts.giveBack(counted) }
            throw Status(
                code: .resourceExhausted,
                message: "this node serves as many watches as it may; connect to another"
            )
        }
        let ofConnection = client.identity
        var identity = request.subscriber ?? ofConnection
        // An ID promises signs of life.
        if !client.acknowledges { identity.id = "" }
        // A later revision than this server's may be of another history.
        let subscription = Subscription(
            request,
            identity: identity,
            by: caller,
            basis: min(basis ?? .zero, self.store.applied),
            now: self.time.now
        )
        self.directory.add(subscription)
        var request = request
        request.subscriber = nil
        let watch = self.sink.add(
            client,
            at: slot,
            counted: counted,
            request,
            isPerson: isPerson,
            subscription: subscription
        )
        client.call.userState = watch
        self.metrics.count { $0.watchesOpened += 1 }
        // A watch of values does not receive every change, so it acknowledges some much later.
        if client.acknowledges, request.context == nil {
            let start = max(self.store.applied, request.from)
            watch.pushes = self.commitTimes.open(request.environment, after: start)
        }
        // A person who names no level only looks at flags.
        if request.context == nil, request.level > 0 || !isPerson {
            watch.olderGroup = ClientLevels.Group(
                environment: request.environment,
                level: request.level,
                sdk: ofConnection.sdk
            )
        }
        if let group = watch.olderGroup { self.levels.add(group) }
        self.scheduleTurn()
        return watch
    }

    package func acknowledge(_ progress: WatchAcknowledgement, of call: any ServiceCall) -> Bool {
        // One that comes from another loop can find the watch ended, and its slot taken by another.
        guard let watch = call.userState as? Watch, watch.client != nil else { return false }
        self.hub.now = self.time.now
        // Only a token that may relay can stand for others.
        var progress = progress
        if watch.request.context != nil || watch.isPerson { progress.tally = nil }
        self.hub.acknowledge(watch.slot, revision: progress.revision, tally: progress.tally)
        self.record(progress, of: watch)
        if progress.wanted > progress.revision { self.bookmark(watch, at: progress.wanted) }
        if let committed = watch.pushes?.advance(to: progress.revision) {
            let delay = UInt64(progress.delayMilliseconds) * 1_000_000
            self.metrics.pushes.record(since: committed + delay)
        }
        self.onProgress()
        return true
    }

    /// Copies a watch's progress from the hub to the list of subscribers.
    func record(_ progress: WatchAcknowledgement, of watch: Watch) {
        let (revision, now) = inPlace(&self.hub) {
            (min($0.acknowledged(watch.slot), $0.store.applied), $0.now)
        }
        watch.subscription.acknowledge(progress, upTo: revision, now: now)
    }

    /// Sends a bookmark to a client that waits for a revision, which may have changed nothing that it watches.
    private func bookmark(_ watch: Watch, at revision: Revision) {
        guard !exchange(&watch.wantsBookmark, with: true) else { return }
        let send = {
            watch.wantsBookmark = false
            guard watch.client != nil, revision <= self.store.applied else { return }
            self.hub.greet(watch.slot)
            self.scheduleTurn()
        }
        if revision <= self.store.applied { send() } else { self.catchUp(send) }
    }

    package func resume(_ call: any ServiceCall) {
        guard let watch = call.userState as? Watch else { return }
        self.hub.resume(watch.slot)
        self.scheduleTurn()
    }

    /// Removes a watch; with a `status`, also ends its call.
    package func end(_ watch: Watch, with status: Status? = nil) {
        guard let client = watch.client else { return }
        self.hub.unsubscribe(watch.slot)
        self.metrics.count { $0.watchesEnded += 1 }
        if let cursor = watch.pushes.take() {
            self.commitTimes.close(cursor, of: watch.request.environment)
        }
        self.sink.remove(watch)
        if let group = watch.olderGroup { self.levels.remove(group) }
        if let organization = watch.counted { self.counts.giveBack(organization) }
        // A client that is sent away still runs, and may find no other server.
        self.directory.remove(
            watch.subscription,
            as: status?.code == .unavailable ? .lost : .disconnected,
            now: self.time.now
        )
        self.onEnd()
        if let status { client.call.refuse(status) }
    }

    /// Ends the watches of all clients that have flags: they go on elsewhere, from the revision that they have.
    package func sendElsewhere(_ status: Status) {
        for watch in self.sink.all where self.hub.hasBasis(watch.slot) {
            self.end(watch, with: status)
        }
    }

    // MARK: Upkeep

    /// Tells quiet watches how far the log has got.
    package func bookmark() {
        self.hub.now = self.time.now
        self.hub.bookmark()
        self.scheduleTurn()
    }

    /// Keeps quiet watches alive, and ends those of whoever may no longer have them.
    ///
    /// A token was revoked or has expired, or a member has gone.
    ///
    /// - Parameter first: the slot to begin with; some are checked at a time.
    package func check(on host: any DoorHost, from first: Int = 0) {
        let end = min(first + NodeLimits.watchChecksMax, self.sink.slotCount)
        guard first < end else { return }
        defer { self.afterCalls { $0.check(on: host, from: end) } }
        for index in first..<end {
            guard let watch = self.sink.watch(at: WatcherSlot(index)), let client = watch.client
            else { continue }
            do throws(Status) {
                guard self.store.hasEnvironment(watch.request.environment) else {
                    throw .noEnvironment(watch.request.environment)
                }
                // A certificate's right does not change while the connection lasts. A relay's has none.
                guard client.call.certificate?.identity.isRelay != false else { continue }
                try host.authorize(.watch(watch.request), by: try host.caller(of: client.call))
                client.keepAlive()
            } catch {
                self.end(watch, with: error)
            }
        }
    }

    // MARK: Restored clusters

    // A cluster that was restored from a backup counts on from an earlier revision. Its clients come
    // back with revisions of its former life, which may be given again to other changes.

    /// Whether the client saw another state under this revision.
    private func isForeign(_ request: WatchRequest) -> Bool {
        guard request.epoch != 0, request.from <= self.store.applied else { return false }
        return self.store.cluster.epoch(at: request.from) != request.epoch
    }

    /// Whether a watch names a later revision than the store has: either the store is behind, or there is
    /// no such revision any more.
    ///
    /// The watch is open while the leader is asked, so that moving to a node that is a moment behind costs nothing.
    package func isAhead(_ watch: Watch) -> Bool {
        watch.request.hasBasis && watch.request.from > self.store.applied
    }

    /// The cluster has got as far as `revision`, at least, and so has the store.
    ///
    /// - Returns: whether the watch starts anew.
    @discardableResult
    package func confirmed(_ revision: Revision, basisOf watch: Watch) -> Bool {
        guard watch.client != nil else { return false }
        self.hub.now = self.time.now
        guard watch.request.from > revision || self.isForeign(watch.request) else {
            self.record(WatchAcknowledgement(revision: revision), of: watch)
            // Its greeting lacked the epoch, which a client that continues from its file waits for.
            self.hub.greet(watch.slot)
            self.scheduleTurn()
            return false
        }
        self.hub.restart(watch.slot)
        watch.subscription.restart()
        self.scheduleTurn()
        return true
    }
}

@available(*, unavailable)
extension WatchServer: Sendable {}
