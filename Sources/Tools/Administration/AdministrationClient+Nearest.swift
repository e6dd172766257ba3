internal import BanderaClient
package import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import NIOCore
internal import Synchronization

/// How the client learns of other nodes, and of nearer ones.
extension AdministrationClient {
    /// The nodes as this client knows them, with the one that it uses as `answeredBy`; for a later client.
    ///
    /// Waits a moment for a topology that was asked for together with the first call.
    package func knownTopology() async -> TopologyResponse? {
        if let discovery = self.state.withLock({ $0.discovery }) {
            let timer = Task {
                try await Task.sleep(for: .milliseconds(2 * ClientLimits.headStartMilliseconds))
                discovery.cancel()
            }
            await discovery.value
            timer.cancel()
        }
        return self.state.withLock { state in
            guard var topology = state.nodes.topology else { return nil }
            topology.answeredBy = state.nodes.current?.node ?? topology.answeredBy
            return topology
        }
    }

    /// Asks the first node that is reached for the topology, if that is needed.
    ///
    /// Only a client that is not in its region, and remembers no topology, waits for the answer.
    ///
    /// - Returns: whether the call should begin again, at a node of the region that has not `failed`.
    func discoversHome(
        at endpoint: Endpoint,
        _ connection: TransportConnection,
        _ failed: [Endpoint],
        _ deadline: Moment
    ) async -> Bool {
        let choice = self.configuration.choice
        guard choice != .asGiven else { return false }
        let timeout = max(1, min(ClientLimits.searchMilliseconds, (deadline - .now) / 2))
        let awaited: Task<Void, Never>? = self.state.withLock { state in
            let isAway = !self.configuration.region.isEmpty && !state.nodes.isHome(endpoint)
            let isFirst = state.discovery == nil
            if isFirst, isAway || choice == .nearest {
                state.discovery = Task { _ = await self.survey(connection, within: timeout) }
            } else if isFirst {
                state.discovery = Task {}
            }
            return isFirst && isAway && state.nodes.topology == nil ? state.discovery : nil
        }
        guard let awaited else { return false }
        await awaited.value
        let nodes = self.state.withLock { $0.nodes }
        let homes = nodes.ranking.filter(nodes.isHome).map(\.address)
        return !homes.contains(endpoint.address)
            && homes.contains { address in !failed.contains { $0.address == address } }
    }

    /// Learns the topology; returns it with the round trip in microseconds.
    private func survey(
        _ connection: TransportConnection,
        within milliseconds: Int64
    ) async -> (topology: TopologyResponse, roundTrip: Int64)? {
        let start = NIODeadline.now()
        let bytes = try? await connection.unary(
            ClientMethod.topology.rawValue,
            body: TopologyRequest().encode(),
            timeout: .milliseconds(milliseconds)
        )
        let roundTrip = (NIODeadline.now() - start).nanoseconds / 1_000
        guard let bytes, let topology = try? TopologyResponse.decode(bytes) else { return nil }
        self.state.withLock { $0.nodes.learned(topology) }
        return (topology, roundTrip)
    }

    /// Measures the nodes as an SDK does, until it would move from `current`; `nil` when cancelled.
    func betterNode(than current: Endpoint) async -> Endpoint? {
        var generator = SystemRandomNumberGenerator()
        let timing = ClientTiming()
        let timeout = timing.connectTimeout.wholeMilliseconds
        var plan = ConnectionPlan(endpoints: [current], settings: .init(region: "", timing: timing))
        _ = plan.next(.now, using: &generator)
        _ = plan.connected(current.address, roundTrip: nil, now: .now)
        var refresh = Moment.now
        while !Task.isCancelled {
            var action = ConnectionPlan.Action.probe(current)
            if Moment.now < refresh {
                action = plan.next(.now, using: &generator)
            } else {
                refresh = .now + ClientLimits.topologyIntervalMilliseconds
            }
            switch action {
            case .dial(let endpoint): return endpoint
            case .close: continue
            case .wait(let moment):
                let pause = min(moment ?? refresh, refresh) - Moment.now
                try? await Task.sleep(for: .milliseconds(max(1, pause)))
            case .probe(let endpoint):
                var roundTrip: Int64?
                if let connection = try? await self.pool.connection(to: endpoint, within: timeout),
                    var found = await self.survey(connection, within: timeout)
                {
                    let usable = self.state.withLock { $0.nodes.ranking.map(\.address) }
                    found.topology.nodes.removeAll { !usable.contains($0.clientAddress) }
                    plan.learned(found.topology, in: self.configuration.region)
                    roundTrip = found.roundTrip
                }
                plan.probed(endpoint.address, roundTrip: roundTrip, now: .now)
            }
        }
        return nil
    }
}
