package import BanderaWire
package import NIOCore
internal import NIOPosix
package import Service

/// A runtime that also has event loops.
package protocol NodeRuntime: Runtime {
    /// Starts event loops.
    func makeEventLoops(count: Int) -> any EventLoopGroup
    /// Ends event loops that it has started.
    func stop(_ loops: any EventLoopGroup) async
}

/// The timers and threads of the operating system.
package struct SystemRuntime: NodeRuntime {
    /// Keeps the nodes of one machine from writing their usage at the same moments.
    private static let phase = Duration.milliseconds(Int.random(in: 0..<60_000))

    package init() {}

    package var uptime: Duration { .nanoseconds(NodeClock.system.monotonicNanoseconds()) }
    package var executor: any TaskExecutor { globalConcurrentExecutor }

    package func sleep(for duration: Duration) async throws(Status) {
        guard (try? await Task.sleep(for: duration)) != nil else { throw Status(code: .cancelled) }
    }

    /// Ends at a multiple of the interval, so that periodic tasks share their wake-ups.
    package func pause(every interval: Duration) -> Duration {
        Self.pause(every: interval, at: self.uptime)
    }

    /// The pause that begins at `uptime`.
    package static func pause(every interval: Duration, at uptime: Duration) -> Duration {
        interval - Duration(attoseconds: (uptime + Self.phase).attoseconds % interval.attoseconds)
    }

    package func makePool(threads: Int) -> any ThreadPool { SystemThreadPool(threads: threads) }

    package func makeEventLoops(count: Int) -> any EventLoopGroup {
        MultiThreadedEventLoopGroup(numberOfThreads: count)
    }

    package func stop(_ loops: any EventLoopGroup) async { try? await loops.shutdownGracefully() }
}

private struct SystemThreadPool: ThreadPool {
    private let pool: NIOThreadPool

    init(threads: Int) {
        self.pool = NIOThreadPool(numberOfThreads: threads)
        self.pool.start()
    }

    func submit(_ job: @escaping @Sendable (Bool) -> Void) {
        self.pool.submit { job($0 == .active) }
    }
    func stop(then done: @escaping @Sendable () -> Void) {
        self.pool.shutdownGracefully { _ in done() }
    }
    func join() { try? self.pool.syncShutdownGracefully() }
}
