package import BanderaWire
package import Service
internal import Synchronization

/// The threads that compute for methods, so that the event loops keep serving.
package final class Workers: Sendable {
    private let queries: any ThreadPool
    private let encoders: any ThreadPool
    private let readers: any ThreadPool
    private let planners: [any ThreadPool]
    /// For each planner, the organizations of its unfinished jobs.
    private let plans = Mutex([[String]](repeating: [], count: NodeLimits.planners))

    package init(on runtime: any Runtime) {
        self.queries = runtime.makePool(threads: 1)
        self.encoders = runtime.makePool(threads: 2)
        self.readers = runtime.makePool(threads: 2)
        self.planners = (0..<NodeLimits.planners).map { _ in runtime.makePool(threads: 1) }
    }

    /// Runs `work` on the threads for its kind.
    package func run<Found: Sendable>(
        _ workload: Workload,
        _ work: @escaping @Sendable () throws(Status) -> Found
    ) async throws(Status) -> Found {
        switch workload {
        case .query: return try await self.queries.run(work)
        case .encoding: return try await self.encoders.run(work)
        case .io: return try await self.readers.run(work)
        case .plan(let organization):
            let index = self.assignPlanner(to: organization)
            defer {
                self.plans.withLock { plans in
                    if let own = plans[index].firstIndex(of: organization) {
                        plans[index].remove(at: own)
                    }
                }
            }
            return try await self.planners[index].run(work)
        }
    }

    package func stop() async {
        for pool in [self.queries, self.encoders, self.readers] + self.planners {
            await pool.drain()
        }
    }

    /// The planner that already works for the organization, or else the least busy one.
    private func assignPlanner(to organization: String) -> Int {
        self.plans.withLock { plans in
            let index =
                plans.firstIndex { $0.contains(organization) }
                ?? plans.indices.min { plans[$0].count < plans[$1].count } ?? 0
            plans[index].append(organization)
            return index
        }
    }
}
