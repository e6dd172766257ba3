package import BanderaWire

/// The timers, threads and tasks of a process.
///
/// Features use no others, so that a test can run a whole node on one thread, in virtual time.
package protocol Runtime: Sendable {
    /// A monotonic clock.
    var uptime: Duration { get }
    /// Runs the tasks that must not delay an event loop.
    var executor: any TaskExecutor { get }

    /// Suspends the task; throws if it is cancelled.
    func sleep(for duration: Duration) async throws(Status)
    /// The time until the next run of periodic work: more than zero, and at most `interval`.
    func pause(every interval: Duration) -> Duration
    /// Starts threads for blocking work.
    func makePool(threads: Int) -> any ThreadPool
}

extension Runtime {
    /// The whole interval.
    package func pause(every interval: Duration) -> Duration { interval }

    /// Waits for the next run of periodic work; returns `false` if the task is cancelled.
    package func tick(every interval: Duration) async -> Bool {
        (try? await self.sleep(for: self.pause(every: interval))) != nil
    }

    /// Starts a task outside the event loops, which is not cancelled with the current one.
    @discardableResult
    package func spawn<Found: Sendable>(
        _ work: @escaping @Sendable () async -> Found
    ) -> Task<Found, Never> {
        Task(executorPreference: self.executor) { await work() }
    }

    /// Runs `work` outside the event loops.
    ///
    /// A cancellation reaches `work` and ends the wait at once, so a silent server never delays a shutdown.
    package func inBackground<Found: Sendable>(
        _ work: @escaping @Sendable () async throws -> Found
    ) async throws(Status) -> Found {
        try await Promise.wait { promise in
            let task = self.spawn { promise.resolve(await Result(awaiting: work)) }
            promise.onCancel { task.cancel() }
        }
    }

    /// Runs `work` outside the event loops, and waits for its end even if the task is cancelled.
    package func shielded<Found: Sendable>(
        _ work: @escaping @Sendable () async throws -> Found
    ) async throws(Status) -> Found {
        try await self.spawn { await Result(awaiting: work) }.value.get()
    }

    /// Runs `work`; cancels it and throws `timeout` if it takes longer than `limit`.
    package func within<Found: Sendable>(
        _ limit: Duration,
        otherwise timeout: Status = Status(code: .deadlineExceeded),
        _ work: @escaping @Sendable () async throws -> Found
    ) async throws(Status) -> Found {
        let first = await withTaskGroup(of: Result<Found, Status>.self) { group in
            group.addTask { await Result(awaiting: work) }
            group.addTask {
                await Result(awaiting: {
                    try await self.sleep(for: limit)
                    throw timeout
                })
            }
            defer { group.cancelAll() }
            return await group.next()
        }
        return try (first ?? .failure(timeout)).get()
    }

    /// Runs `work` after each interval, until the task is cancelled.
    package func every(
        _ interval: Duration,
        first: Duration? = nil,
        _ work: () async -> Void
    ) async {
        guard (try? await self.sleep(for: first ?? interval)) != nil else { return }
        repeat { await work() } while await self.tick(every: interval)
    }
}

extension Result where Failure == Status {
    /// The result of `work`, which throws only `Status`: closures do not infer the type of their errors.
    package init(awaiting work: () async throws -> Success) async {
        do {
            let found = try await work()
            self = .success(found)
        } catch {
            self = .failure(error as? Status ?? Status(code: .internal, message: "\(error)"))
        }
    }
}
