package import BanderaClientProtocol
internal import BanderaTLS
package import BanderaWire
package import Doors
package import FlagStore
package import Flags
package import NIOCore
package import Replica
package import Service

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
    var onEnd: (Watch) -> Void = { _ in }
    /// Told when watches have taken or acknowledged something.
    package var onProgress: () -> Void = {}
    private let metrics: ClientMetrics
    private let levels: ClientLevels
    private var commitTimes = CommitTimes()

    package init(
        store: FlagStore,
        on eventLoop: any EventLoop,
        ring: SendRing?,
        time: NodeTime,
        workers: Workers,
        metrics: ClientMetrics,
        levels: ClientLevels
    ) {
        self.hub = WatchHub(store: store, recentBytesMax: ContainerLimits.current.cacheBytes)
        self.shared = SharedStore(store.guardingEarly)
        self.eventLoop = eventLoop
        self.ring = ring
        self.time = time
        self.workers = workers
        self.metrics = metrics
        self.levels = levels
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
        self.scheduleTurn()
    }

    // MARK: Watches

    /// Adds a watch and sends it what it lacks.
    ///
    /// - Parameter counted: the organization whose quota counts it, if it has one.
    package func open(
        _ client: any WatchClient,
        _ request: WatchRequest,
        isPerson: Bool,
        counted: String? = nil
    ) throws(Status) -> Watch {
        let basis = request.hasBasis && !self.isForeign(request) ? request.from : nil
        let slot = self.hub.subscribe(
            to: request.environment,
            after: basis,
            isVerified: request.epoch != 0 && request.from <= self.store.applied,
            context: request.context
        )
        guard let slot else {
            throw Status(
                code: .resourceExhausted,
                message: "this node serves as many watches as it may; connect to another"
            )
        }
        let watch = self.sink.add(client, at: slot, counted: counted, request, isPerson: isPerson)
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
                sdk: client.sdk
            )
        }
        if let group = watch.olderGroup { self.levels.add(group) }
        self.scheduleTurn()
        return watch
    }

    package func acknowledge(_ progress: WatchAcknowledgement, of call: any ServiceCall) -> Bool {
        // One that comes from another loop can find the watch ended, and its slot taken by another.
        guard let watch = call.userState as? Watch, watch.client != nil else { return false }
        if inPlace(&self.hub, { $0.hasDeliveries }) { self.hub.now = self.time.now }
        // Only a token that may relay can stand for others.
        let tally = watch.request.context == nil && !watch.isPerson ? progress.tally : nil
        self.hub.acknowledge(watch.slot, revision: progress.revision, tally: tally)
        if let committed = watch.pushes?.advance(to: progress.revision) {
            let delay = UInt64(progress.delayMilliseconds) * 1_000_000
            self.metrics.pushes.record(since: committed + delay)
        }
        self.onProgress()
        return true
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
        self.onEnd(watch)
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
        guard watch.request.from > revision || self.isForeign(watch.request) else {
            // Its greeting lacked the epoch, which a client that continues from its file waits for.
            self.hub.greet(watch.slot)
            self.scheduleTurn()
            return false
        }
        self.hub.restart(watch.slot)
        self.scheduleTurn()
        return true
    }
}

@available(*, unavailable)
extension WatchServer: Sendable {}
