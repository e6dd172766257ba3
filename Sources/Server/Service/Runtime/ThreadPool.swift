package import BanderaWire

/// Threads for blocking work, which start jobs in the order of their submission.
package protocol ThreadPool: Sendable {
    /// Calls `job` once: on a thread of the pool, or with `false` if the pool stops first.
    func submit(_ job: @escaping @Sendable (_ isActive: Bool) -> Void)
    /// Stops the pool, and calls `done` when the running jobs have ended.
    func stop(then done: @escaping @Sendable () -> Void)
    /// Stops the pool, and blocks until the running jobs have ended.
    func join()
}

extension ThreadPool {
    /// Runs `work` on the pool, unless the task is cancelled first; returns only when its turn has passed.
    package func run<Found: Sendable>(
        _ work: @escaping @Sendable () throws(Status) -> Found
    ) async throws(Status) -> Found {
        try await Promise.wait(endsOnCancel: false) { promise in
            self.submit { isActive in
                if isActive {
                    promise.fulfill(work)
                } else {
                    promise.resolve(.failure(.shuttingDown))
                }
            }
        }
    }

    /// Finishes the submitted jobs, and stops the pool.
    package func drain() async {
        await withCheckedContinuation { continuation in
            self.submit { _ in self.stop { continuation.resume() } }
        }
    }
}
