internal import Administration
internal import BanderaClient
internal import Drills
internal import Flags
internal import LocalCluster
internal import Logging
internal import Synchronization

/// The applications of a drill: SDK clients that receive every change, some in each region.
final class Applications: Sendable {
    private struct State {
        var clients: [BanderaClient] = []
        var journeys: [ClientJourney] = []
    }

    private let configurations: [ClientConfiguration]
    private let state = Mutex(State())
    /// The nodes and relays, by their addresses.
    private let servers: [String: (node: UInt64?, region: String)]
    private let recorder: DrillRecorder
    private let written: WrittenFlags

    /// Plans so many clients of an environment in each region.
    init(
        _ count: Int,
        of site: DrillSite,
        _ relays: DrillRelays,
        _ environment: EnvironmentID,
        _ recorder: DrillRecorder,
        _ written: WrittenFlags
    ) {
        self.configurations = site.regions.flatMap { region in
            var configuration = ClientConfiguration(
                endpoints: relays.endpoints(in: region),
                region: region,
                environment: environment,
                credentials: relays.access.credentials,
                cluster: site.access.cluster,
                usage: .off
            )
            configuration.logger.logLevel = .critical
            return (0..<count).map { index in
                configuration.application = "drill-\(region)-\(index + 1)"
                return configuration
            }
        }
        self.servers = Dictionary(
            (site.endpoints + relays.all.map(\.endpoint)).map {
                ($0.address, ($0.node, $0.region))
            },
            uniquingKeysWith: { first, _ in first }
        )
        self.recorder = recorder
        self.written = written
    }

    /// Connects the clients and follows their changes until they shut down.
    func run() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            for configuration in self.configurations {
                // Listens before the client can have connected.
                let client = try BanderaClient(configuration)
                let events = client.changes
                let index = self.state.withLock { state in
                    state.clients.append(client)
                    state.journeys.append(ClientJourney(region: configuration.region))
                    return state.clients.count - 1
                }
                group.addTask { await self.follow(events, index) }
            }
            try await group.waitForAll()
        }
    }

    private func follow(_ events: FlagEvents, _ index: Int) async {
        var last = Revision.zero
        for await event in events {
            let now = DrillRecorder.now
            switch event {
            case .connected(let endpoint):
                guard let server = self.servers[endpoint.address] else { continue }
                self.state.withLock { state in
                    state.journeys[index].connected(to: server.node, in: server.region, at: now)
                }
            case .disconnected:
                self.state.withLock { $0.journeys[index].lost(at: now) }
            case .changed(let change):
                let isRepeated = change.revision <= last
                last = max(last, change.revision)
                let delay = self.written.age(of: change.revision, at: now)
                self.recorder.record { recording, now in
                    recording.pushed(isRepeated: isRepeated, delay: delay, at: now)
                }
            case .replaced(let revision):
                // At the start there was nothing to wait for.
                let delay = last == .zero ? 0 : self.written.age(ofFirstAfter: last, at: now)
                last = revision
                self.recorder.record { recording, now in
                    recording.pushed(isRepeated: false, delay: delay, at: now)
                }
            case .valuesChanged, .dropped, .ready, .stale, .failed: break
            }
        }
    }

    /// Waits until every client has its flags from the cluster.
    func ready() async throws(BanderaError) {
        while self.clients.count < self.configurations.count {
            try? await Task.sleep(for: DrillRunLimits.watchInterval)
        }
        for client in self.clients {
            try await client.waitUntilReady(timeout: DrillRunLimits.readyTimeout)
        }
    }

    private var clients: [BanderaClient] { self.state.withLock { $0.clients } }

    /// Whether every client is connected to a node of its region.
    var areHome: Bool { self.state.withLock { $0.journeys.allSatisfy(\.isHome) } }

    /// The applications that lack a revision.
    func lacking(_ revision: Revision) -> [(name: String, isLive: Bool)] {
        zip(self.configurations, self.clients).filter { $1.revision < revision }.map {
            ($0.application, $1.freshness == .live)
        }
    }

    /// Where the clients were.
    var journeys: [ClientJourney] { self.state.withLock { $0.journeys } }

    /// How many writes do not show in what the clients evaluate.
    ///
    /// Each client is first given the time to receive the last one.
    func missing(_ writes: [WrittenFlags.Write]) async -> Int {
        var newest: [FlagKey: WrittenFlags.Write] = [:]
        for write in writes {
            let key = DrillTenant.key(write.number)
            if let known = newest[key], known.revision > write.revision { continue }
            newest[key] = write
        }
        guard let last = writes.map(\.revision).max() else { return 0 }
        let context = EvaluationContext(targetingKey: "drill")
        var missing = 0
        for client in self.clients {
            try? await client.waitForRevision(last)
            for (key, write) in newest {
                let value = client.stringValue(key, default: "", context: context)
                if value != DrillTenant.value(write.number) { missing += 1 }
            }
        }
        return missing
    }

    func shutdown() async {
        for client in self.clients { await client.shutdown() }
    }
}
