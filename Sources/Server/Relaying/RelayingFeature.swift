internal import BanderaClientProtocol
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
