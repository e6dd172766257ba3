package import BanderaClientProtocol
package import Service

/// Reports on the cluster: status, health, uptime and topology; and prunes expired history.
package struct OperationsFeature: Feature {
    /// Regions whose clients use the nodes of another region.
    let regionMap: [RegionMapping]
    /// The runtime's uptime when the node started.
    let startedAt: Duration
    /// The nodes of this node's group that are not members of its cluster.
    let absentNodes: @Sendable () -> [AbsentNode]

    package init(
        regionMap: [RegionMapping],
        startedAt: Duration,
        absentNodes: @escaping @Sendable () -> [AbsentNode]
    ) {
        self.regionMap = regionMap
        self.startedAt = startedAt
        self.absentNodes = absentNodes
    }

    package func addMethods(to methods: inout MethodTable) {
        methods.add(StatusRequest.self) { _, context in
            let report = try await context.host.nodes()
            return StatusResponse(report, absent: self.absentNodes(), in: context)
        }
        methods.add(ClusterHealthRequest.self) {
            try await $0.answer(in: $1, absent: self.absentNodes())
        }
        methods.add(TopologyRequest.self) { try await $0.answer(in: $1, regionMap: self.regionMap) }
        methods.add(OverviewRequest.self) { try await $0.answer(in: $1, startedAt: self.startedAt) }
        methods.add(FinalizeUpgradeRequest.self)
        methods.add(RevocationsRequest.self)
        methods.add(OldRowsRequest.self)
        methods.add(OldUsageRequest.self)
        methods.add(RetentionRequest.self)
    }

    package func run(on host: any FeatureHost) async { await HistoryExpiry(host: host).run() }
}
