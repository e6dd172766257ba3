internal import Synchronization

/// Plans change sets, which can take seconds: one of each organization at a time, and organizations side by side.
final class PlanningThreads: Sendable {
    private let workers = (0..<NodeLimits.planners).map { _ in JobThread() }
    /// For each thread, the organizations of its unfinished jobs, in order.
    private let queues = Mutex([[String]](repeating: [], count: NodeLimits.planners))

    /// Whether the job will be done: not once the threads were stopped.
    func submit(for organization: String, _ job: @escaping @Sendable () -> Void) -> Bool {
        self.queues.withLock { queues in
            let index =
                queues.firstIndex { $0.contains(organization) }
                ?? queues.indices.min { queues[$0].count < queues[$1].count } ?? 0
            queues[index].append(organization)
            return self.workers[index].submit {
                job()
                self.queues.withLock { _ = $0[index].removeFirst() }
            }
        }
    }

    func stop() async {
        for worker in self.workers { await worker.stop() }
    }
}
