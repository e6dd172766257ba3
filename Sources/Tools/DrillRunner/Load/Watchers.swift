internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import Drills
internal import Flags
internal import NIOCore

/// Thousands of connections that watch one environment at one node, and go to the others when that
/// fails.
///
/// MUST only be used on its event loop.
final class Watchers {
    private let environment: EnvironmentID
    private let endpoints: [Endpoint]
    private let dialer: LoadDialer
    private let eventLoop: any EventLoop
    /// The node where all begin, by its index.
    let first: Int
    private var waiting: [Int] = []
    private var dials = 0
    private var connections: [TransportConnection?]
    /// Idle connections to the other nodes, as SDKs with `standbyAfter` keep them.
    private var standbys: [Int: TransportConnection] = [:]
    private var isStopped = false
    private var ready: EventLoopPromise<Void>?
    private(set) var census: WatcherCensus

    init(
        _ count: Int,
        at first: Int,
        of site: DrillSite,
        _ environment: EnvironmentID,
        _ dialer: LoadDialer,
        on eventLoop: any EventLoop
    ) {
        self.environment = environment
        self.endpoints = site.endpoints
        self.dialer = dialer
        self.eventLoop = eventLoop
        self.first = first
        self.census = WatcherCensus(count: count)
        self.connections = Array(repeating: nil, count: count)
    }

    /// Connects all; done when each watches.
    func start() -> EventLoopFuture<Void> {
        let promise = self.eventLoop.makePromise(of: Void.self)
        self.ready = promise
        self.waiting = Array(self.connections.indices)
        self.dialNext()
        if self.connections.isEmpty { self.finishIfAllWatch() }
        return promise.futureResult
    }

    /// Opens a standby connection for each of these subscribers.
    func standBy(_ indices: Range<Int>) -> EventLoopFuture<Void> {
        let dials = indices.map { index in
            self.dialer.dial(self.endpoints[self.refuge(of: index)], isStandby: true)
                .assumeIsolated()
                .map { self.standbys[index] = $0 }.nonisolated()
        }
        return .andAllSucceed(dials, on: self.eventLoop)
    }

    /// After a loss everybody goes anywhere else.
    private func refuge(of index: Int) -> Int {
        let others = self.endpoints.indices.filter { $0 != self.first }
        return others.isEmpty ? self.first : others[index % others.count]
    }

    func stop() {
        self.isStopped = true
        for connection in self.standbys.values { connection.close() }
        for connection in self.connections { connection?.close() }
    }

    private func dialNext() {
        while !self.isStopped, self.dials < DrillRunLimits.dialsMax,
            let index = self.waiting.popLast()
        {
            self.dials += 1
            let node = self.census.lostAt == nil ? self.first : self.refuge(of: index)
            let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
            self.dialer.dial(self.endpoints[node]).whenComplete { result in
                bound.value.dialled(index, try? result.get())
            }
        }
    }

    private func dialled(_ index: Int, _ connection: TransportConnection?) {
        guard let connection, !self.isStopped else {
            connection?.close()
            self.dials -= 1
            return self.again(index)
        }
        self.connections[index] = connection
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        let watches = NIOLoopBoundBox(false, eventLoop: self.eventLoop)
        _ = connection.openStream(
            ClientMethod.watch.rawValue,
            body: WatchRequest(environment: self.environment).encode(),
            credit: 1_000,
            events: ClientCallEvents(
                message: { _, _ in
                    guard !watches.value else { return }
                    watches.value = true
                    bound.value.began()
                },
                ended: { _, _, _ in connection.close() }
            )
        )
        connection.closeFuture.whenComplete { _ in bound.value.lost(index, hadBegun: watches.value)
        }
    }

    private func began() {
        self.dials -= 1
        self.census.began(at: DrillRecorder.now)
        self.finishIfAllWatch()
        self.dialNext()
    }

    private func finishIfAllWatch() {
        guard self.census.isComplete else { return }
        self.ready?.succeed()
        self.ready = nil
    }

    private func lost(_ index: Int, hadBegun: Bool) {
        self.connections[index] = nil
        guard !self.isStopped else { return }
        if hadBegun {
            self.census.lost(index, at: DrillRecorder.now)
        } else {
            self.dials -= 1
        }
        guard let standby = self.standbys.removeValue(forKey: index) else {
            return self.again(index)
        }
        self.dials += 1
        self.dialled(index, standby)
    }

    private func again(_ index: Int) {
        guard !self.isStopped else { return }
        self.eventLoop.assumeIsolated().scheduleTask(
            in: .milliseconds(DrillRunLimits.retryMilliseconds)
        ) {
            self.waiting.append(index)
            self.dialNext()
        }
    }
}

@available(*, unavailable)
extension Watchers: Sendable {}
