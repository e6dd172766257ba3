internal import BanderaClient
internal import Drills
internal import Flags
internal import NIOCore
internal import NIOPosix

/// Everything that uses the cluster during a drill, and the probe that watches the nodes.
///
/// Writers, evaluators and watchers live on one event loop, applications on those of their SDK.
final class DrillClients: Sendable {
    /// What lives on the event loop.
    final class Loop {
        let links: NodeLinks
        let probe: NodeProbe
        var callers: [Caller] = []
        var watchers: Watchers?
        let slow = SlowWatchers()

        init(links: NodeLinks, probe: NodeProbe) {
            self.links = links
            self.probe = probe
        }
    }

    let written = WrittenFlags()
    let applications: Applications
    let relays: DrillRelays
    private let site: DrillSite
    private let load: DrillLoad
    private let tenant: DrillTenant
    private let recorder: DrillRecorder
    private let dialer: LoadDialer
    private let group: MultiThreadedEventLoopGroup
    private let loop: NIOLoopBound<Loop>

    /// Connects the probe; the others begin with ``start(sessions:watchersAt:)``.
    init(
        _ site: DrillSite,
        _ load: DrillLoad,
        _ tenant: DrillTenant,
        _ relays: DrillRelays,
        _ recorder: DrillRecorder
    ) async throws {
        self.site = site
        self.load = load
        self.tenant = tenant
        self.relays = relays
        self.recorder = recorder
        self.applications = Applications(
            load.clients,
            of: site,
            relays,
            tenant.environment,
            recorder,
            self.written
        )
        self.group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let eventLoop = self.group.next()
        let dialer = try LoadDialer(site.access, on: eventLoop)
        self.dialer = dialer
        self.loop = try await eventLoop.submit {
            let links = NodeLinks(site.endpoints, dialer, on: eventLoop)
            let leader = site.nodes.first(where: \.isLeader)?.id
            let probe = NodeProbe(
                site.nodes.map(\.id),
                leader: leader,
                links,
                recorder,
                on: eventLoop
            )
            probe.ask()
            return NIOLoopBound(Loop(links: links, probe: probe), eventLoop: eventLoop)
        }.get()
    }

    /// How many sessions the writers need.
    var writersCount: Int { self.load.writers * self.site.regions.count }

    /// Lets writers, evaluators and watchers begin.
    func start(sessions: [Revision], watchersAt node: UInt64?) async throws {
        precondition(sessions.count == self.writersCount)
        try await self.startWatchers(at: node)
        try await self.use { loop in
            let surroundings = Caller.Surroundings(
                links: loop.links,
                tenant: self.tenant,
                recorder: self.recorder,
                written: self.written,
                isWell: { loop.probe.isWell($0) }
            )
            for (index, region) in self.site.regions.enumerated() {
                for turn in 0..<self.load.writers {
                    let session = sessions[index * self.load.writers + turn]
                    loop.callers.append(
                        Caller(
                            .write(session: session),
                            nodes: self.site.order(from: region, turn: turn),
                            perSecond: self.load.writesPerSecond,
                            surroundings,
                            on: self.loop.eventLoop
                        )
                    )
                }
                for turn in 0..<self.load.evaluators {
                    loop.callers.append(
                        Caller(
                            .evaluate,
                            nodes: self.site.order(from: region, turn: turn),
                            perSecond: self.load.evaluationsPerSecond,
                            surroundings,
                            on: self.loop.eventLoop
                        )
                    )
                }
            }
            for caller in loop.callers { caller.start() }
        }
    }

    private func startWatchers(at node: UInt64?) async throws {
        let index = self.site.nodes.firstIndex { $0.id == node } ?? 0
        if self.load.watchers > 0 {
            let loop = self.loop
            try await loop.eventLoop.flatSubmit {
                let watchers = Watchers(
                    self.load.watchers,
                    at: index,
                    of: self.site,
                    self.tenant.quiet,
                    self.dialer,
                    on: loop.eventLoop
                )
                loop.value.watchers = watchers
                return watchers.start()
            }.get()
        }
        guard self.load.slowWatchers > 0 else { return }
        let endpoint = self.site.endpoints[(index + 1) % self.site.endpoints.count]
        let connections = try await self.dialer.dial(endpoint, count: self.load.slowWatchers)
        try await self.use { $0.slow.start(connections, self.tenant.environment) }
    }

    /// Does something on the event loop.
    @discardableResult
    func use<Answer: Sendable>(
        _ body: @escaping @Sendable (Loop) throws -> Answer
    ) async throws -> Answer {
        let loop = self.loop
        return try await loop.eventLoop.submit { try body(loop.value) }.get()
    }

    /// Lets writers and evaluators finish; the probe and the applications go on.
    func finishCalls() async throws {
        try await self.use { loop in for caller in loop.callers { caller.finish() } }
        while try await self.use({ loop in loop.callers.contains(where: \.isBusy) }) {
            try await Task.sleep(for: DrillRunLimits.watchInterval)
        }
    }

    func shutdown() async {
        try? await self.use { loop in
            for caller in loop.callers { caller.stop() }
            loop.probe.stop()
            loop.watchers?.stop()
            loop.slow.stop()
            loop.links.stop()
        }
        await self.applications.shutdown()
        await self.relays.destroy()
        try? await self.group.shutdownGracefully()
    }
}

@available(*, unavailable)
extension DrillClients.Loop: Sendable {}
