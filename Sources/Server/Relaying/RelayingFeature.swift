internal import BanderaClientProtocol
package import Flags
package import Service

/// Lists the relays of a cluster, and replicates those that this node feeds.
package struct RelayingFeature: Feature {
    let registry: RelayRegistry

    package init(registry: RelayRegistry) {
        self.registry = registry
    }

    package func addMethods(to methods: inout MethodTable) {
        methods.add(RelaysRequest.self)
    }

    /// Leaves out sidecars: tenants choose their names, and they come and go with applications.
    package func addMetrics(to text: inout PrometheusText, now: Timestamp) {
        let relays = self.registry.certified
        func add(_ name: String, _ help: String, _ value: (RelayStatus) -> Double?) {
            let samples = relays.compactMap { relay -> PrometheusText.Sample? in
                value(relay).map { ([("relay", relay.name), ("region", relay.region)], $0) }
            }
            text.add(name, help, samples: samples)
        }
        add("bandera_relay_connected", "A regional relay that this node feeds.") { _ in 1 }
        add(
            "bandera_relay_certificate_expiry_timestamp_seconds",
            "Earliest expiry of the certificates of a regional relay, in Unix time."
        ) { $0.certificateExpiresAt.map { Double($0.milliseconds / 1_000) } }
    }

    package func run(on host: any FeatureHost) async {
        await withDiscardingTaskGroup { group in
            await host.runtime.every(RelayLimits.replicationInterval) {
                guard let store = try? await host.state() else { return }
                for write in self.registry.drain(store, node: host.node.id, now: host.now) {
                    group.addTask { _ = try? await host.commit(write) }
                }
            }
        }
    }
}
