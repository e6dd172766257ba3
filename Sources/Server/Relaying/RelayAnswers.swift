package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
package import Flags
package import Service

extension RelaysRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> RelaysResponse {
        let store = context.store
        let now = context.now
        let scope = context.caller.scope(self.organization)
        let environment = context.caller.environment(self.environment)
        return try await context.compute(for: scope ?? "") {
            let organizations = scope.map { [$0] } ?? store.organizations.map(\.id)
            let recorded = organizations.flatMap {
                store.recordedRelays(of: $0, environment: environment)
            }
            .sorted {
                ($0.isCertified ? 0 : 1, $0.region, $0.name, $0.environment)
                    < ($1.isCertified ? 0 : 1, $1.region, $1.name, $1.environment)
            }
            let relays = recorded.filter { !$0.isExpired(at: now) }
            // Revoking its certificate retires a relay.
            let lost = recorded.filter { relay in
                relay.isLost(at: now) && store.hasEnvironment(relay.environment)
                    && !store.cluster.revocations.contains {
                        $0.certificates == .holder("relay/\(relay.name)")
                    }
            }
            return RelaysResponse(
                relays: Array(relays.prefix(RelayLimits.listedMax)),
                omitted: UInt32(clamping: relays.count - RelayLimits.listedMax),
                lost: Array(lost.prefix(RelayLimits.listedMax))
            )
        }
    }
}

extension TopologyRequest {
    /// The environment whose relays are asked for, if the caller may use it.
    package func relayedEnvironment(for caller: Caller) -> EnvironmentID? {
        guard !self.region.isEmpty, let environment = try? EnvironmentID(parsing: self.environment),
            caller.authority.permits(.evaluate, in: environment)
        else { return nil }
        return environment
    }

    /// The relays for the client, in random order, which spreads the clients of a region over them.
    package func choose(
        among relays: [TopologyNode],
        regionMap: [RegionMapping]
    ) -> [TopologyNode] {
        let home = regionMap.region(serving: self.region)
        let near = relays.filter { $0.region.isSameRegion(as: home) }
        return Array(near.shuffled().prefix(RelayLimits.announcedMax))
    }

    package func relays(in context: ServiceContext, regionMap: [RegionMapping]) -> [TopologyNode] {
        guard let id = self.relayedEnvironment(for: context.caller) else { return [] }
        let relays = context.store
            .recordedRelays(of: id.organization, environment: id.environment, certified: [true])
            .filter { !$0.isExpired(at: context.now) }
        return self.choose(among: relays.map(TopologyNode.init), regionMap: regionMap)
    }
}

extension TopologyNode {
    /// A relay, as clients see it.
    package init(_ relay: RelayStatus) {
        self.init(
            id: relay.id,
            name: relay.name,
            region: relay.region,
            zone: "",
            health: .healthy,
            clientAddress: relay.clientAddress,
            webURL: relay.webURL,
            isRelay: true
        )
    }
}
