internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import LocalCluster

/// The writes of one cluster in a comparison.
final class WriteTurns: Contestant {
    private let cluster: LocalCluster
    private let load: WriteLoad
    private let writesPerTurn: Int
    private var ledgerBytesBefore: UInt64 = 0
    private(set) var figures = WriteFigures()

    /// Connects, and warms the cluster up with a turn that does not count.
    init(_ cluster: LocalCluster, _ plan: WritePlan, writesPerTurn: Int) async throws {
        let client = try cluster.access.client(timeout: .seconds(20))
        defer { client.shutdown() }
        let tenant = LoadTenant(client: client)
        try await tenant.prepare()
        let environment = try await tenant.environment("writes")
        try await tenant.fill(environment, flags: plan.sharedFlags)
        self.cluster = cluster
        self.writesPerTurn = writesPerTurn
        self.load = try await plan.load(cluster, environment, on: BenchProcess.eventLoop)
        try await self.load.run(writes: max(writesPerTurn, plan.sharedFlags))
        try await self.settle()
        self.ledgerBytesBefore = self.ledgerBytes
    }

    deinit { self.load.close() }

    func takeTurn() async throws {
        let before = self.cluster.processorMicroseconds
        let outcome = try await self.load.run(writes: self.writesPerTurn)
        try await self.settle()
        self.figures.add(
            outcome,
            processorMicroseconds: self.cluster.processorMicroseconds - before
        )
    }

    var ledgerBytesPerWrite: Double {
        Double(self.ledgerBytes - self.ledgerBytesBefore)
            / Double(max(1, self.figures.rates.count * self.writesPerTurn))
    }

    private var ledgerBytes: UInt64 {
        self.cluster.nodes.map { FolderSize.ledger(in: $0.dataFolder) }.max() ?? 0
    }

    /// Waits until every node has recorded the writes, so that their whole cost counts.
    private func settle() async throws {
        for node in self.cluster.nodes {
            let client = try self.cluster.client(of: node.id)
            let applied = try await client.status().nodes.map(\.applied).max() ?? 0
            _ = try await client.call(
                AuditRequest(organization: "", limit: 1, atLeast: Revision(applied))
            )
        }
    }
}

extension LocalCluster {
    /// The processor time of all nodes; 0 if other programs started them.
    var processorMicroseconds: UInt64 {
        self.nodes.reduce(0) { $0 + ((try? self.usage(of: $1.id))?.processorMicroseconds ?? 0) }
    }
}
