internal import BanderaWire
package import NIOCore
package import Service
internal import Synchronization

/// Runs tasks on an event loop, so that a method that waits for nothing never changes threads.
package final class LoopExecutor: TaskExecutor {
    private let eventLoop: any EventLoop
    /// Lets the tasks end that outlive the loop.
    private let fallback: any TaskExecutor
    private let isStopped = Mutex(false)

    package init(_ eventLoop: any EventLoop, on runtime: any Runtime) {
        self.eventLoop = eventLoop
        self.fallback = runtime.executor
    }

    package func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        let run = { @Sendable in unsafe job.runSynchronously(on: self.asUnownedTaskExecutor()) }
        if !self.schedule(run) { Task(executorPreference: self.fallback) { run() } }
    }

    /// Runs `work` in a later turn of the loop; returns `false` if the loop has stopped.
    @discardableResult
    func schedule(_ work: @escaping @Sendable () -> Void) -> Bool {
        self.isStopped.withLock { isStopped in
            if !isStopped { self.eventLoop.execute(work) }
            return !isStopped
        }
    }

    /// Runs `start` on the loop, and waits for the result that it delivers.
    func wait<Found: Sendable>(
        _ start: @escaping @Sendable (Promise<Found>) -> Void
    ) async throws(Status) -> Found {
        try await Promise.wait { promise in
            if !self.schedule({ start(promise) }) { promise.resolve(.failure(.shuttingDown)) }
        }
    }

    /// Runs `work` on the loop.
    func run<Found: Sendable>(
        _ work: @escaping @Sendable () throws(Status) -> Found
    ) async throws(Status) -> Found {
        try await self.wait { $0.fulfill(work) }
    }

    /// Call it before the loop shuts down.
    package func stop() { self.isStopped.withLock { $0 = true } }
}
