package import BanderaWire
package import Service

/// The threads that compute for methods, so that the event loops keep serving.
package final class Workers: Sendable {
    private let queries: FairPool
    private let planners: FairPool
    private let evaluators: FairPool
    private let rollbacks: FairPool
    private let encoders: any ThreadPool
    private let readers: any ThreadPool

    package init(on runtime: any Runtime) {
        self.queries = FairPool(runtime.makePool(threads: 2))
        self.planners = FairPool(runtime.makePool(threads: NodeLimits.planners))
        self.evaluators = FairPool(runtime.makePool(threads: 2))
        self.rollbacks = FairPool(runtime.makePool(threads: 2))
        self.encoders = runtime.makePool(threads: 2)
        self.readers = runtime.makePool(threads: 2)
    }

    /// Runs `work` on the threads for its kind.
    package func run<Found: Sendable>(
        _ workload: Workload,
        _ work: @escaping @Sendable () throws(Status) -> Found
    ) async throws(Status) -> Found {
        try await self[workload].run(work)
    }

    /// The threads for a kind of work.
    subscript(workload: Workload) -> any ThreadPool {
        switch workload {
        case .query(let organization): self.queries[organization]
        case .plan(let organization): self.planners[organization]
        case .evaluation(let organization): self.evaluators[organization]
        case .rollback(let organization): self.rollbacks[organization]
        case .encoding: self.encoders
        case .io: self.readers
        }
    }

    package func stop() async {
        let fair = [self.queries, self.planners, self.evaluators, self.rollbacks]
        for pool in fair.map(\.threads) + [self.encoders, self.readers] { await pool.drain() }
    }
}
