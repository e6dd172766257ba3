internal import BanderaWire
internal import Glibc
internal import NIOCore
internal import NIOEmbedded
internal import Node
internal import Service
internal import Synchronization

/// Runs the event loops, thread pools and tasks of all nodes on one thread, in virtual time.
final class VirtualRuntime: NodeRuntime, TaskExecutor {
    /// The time between two looks at a condition.
    private static let step = Duration.milliseconds(10)

    /// Sets its clock to the deadline of each task, so a deadline MUST NOT be in the past.
    ///
    /// A wrapper cannot prevent that: embedded channels need this class, and hand it to their handlers.
    let loop = EmbeddedEventLoop()
    private let thread = pthread_self()
    /// Jobs from other threads, which must not touch the loop.
    private let mailbox = Mutex<[@Sendable () -> Void]>([])
    /// The loop's time in nanoseconds, for other threads.
    private let lastUptime = Atomic<UInt64>(0)

    /// Whether new jobs of worker pools are held, and the jobs that are held or wait behind those.
    private let held = Mutex(
        (isHolding: false, jobs: [(pool: ObjectIdentifier, run: @Sendable () -> Void)]())
    )

    init() {
        // Zero stands for "never" in several places.
        self.loop.advanceTime(by: .hours(1))
    }

    private var isOnThread: Bool { pthread_equal(pthread_self(), self.thread) != 0 }

    var uptimeNanoseconds: UInt64 {
        if self.isOnThread {
            self.lastUptime.store(self.loop.now.uptimeNanoseconds, ordering: .relaxed)
        }
        return self.lastUptime.load(ordering: .relaxed)
    }

    var uptime: Duration { .nanoseconds(self.uptimeNanoseconds) }
    var executor: any TaskExecutor { self }

    func sleep(for duration: Duration) async throws(Status) {
        try await Promise<Void>.wait { promise in
            self.execute {
                let timer = self.loop.scheduleTask(in: TimeAmount(duration)) {
                    promise.resolve(.success(()))
                }
                promise.onCancel { self.execute { timer.cancel() } }
            }
        }
    }

    func makePool(threads: Int) -> any ThreadPool { VirtualPool(self, threads: threads) }
    func makeEventLoops(count: Int) -> any EventLoopGroup { self.loop }
    func stop(_ loops: any EventLoopGroup) {}

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        self.execute { unsafe job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }

    /// Queues a job; any thread can call it.
    func execute(_ job: @escaping @Sendable () -> Void) {
        if self.isOnThread {
            self.loop.execute(job)
        } else {
            self.mailbox.withLock { $0.append(job) }
        }
    }

    /// Lets time pass, and holds the jobs that worker pools get meanwhile: each takes a thread until `release`.
    func hold(for duration: Duration) {
        self.held.withLock { $0.isHolding = true }
        self.advance(by: duration)
        self.held.withLock { $0.isHolding = false }
    }

    func release() {
        for job in self.held.withLock({ exchange(&$0.jobs, with: []) }) { self.execute(job.run) }
    }

    /// Runs a job of a pool, unless it is held or all threads of the pool are taken.
    fileprivate func run(_ job: @escaping @Sendable () -> Void, on pool: VirtualPool) {
        let id = ObjectIdentifier(pool)
        let waits = self.held.withLock { held in
            // A pool of one thread is the log or the record store, which every write needs.
            guard pool.threads > 1,
                held.isHolding || held.jobs.count(where: { $0.pool == id }) >= pool.threads
            else { return false }
            held.jobs.append((id, job))
            return true
        }
        if !waits { job() }
    }

    /// Runs everything that becomes due in the next `duration`.
    func advance(by duration: Duration) {
        precondition(
            self.isOnThread,
            "use a virtual cluster in the synchronous function that made it"
        )
        for job in self.mailbox.withLock({ exchange(&$0, with: []) }) { self.loop.execute(job) }
        self.loop.advanceTime(by: TimeAmount(duration))
    }

    /// Advances until `find` has a result; `nil` if it has none within `limit`.
    func advance<Found>(within limit: Duration, until find: () throws -> Found?) rethrows -> Found?
    {
        let deadline = self.uptime + limit
        self.advance(by: .zero)
        while true {
            if let found = try find() { return found }
            guard self.uptime < deadline else { return nil }
            self.advance(by: Self.step)
        }
    }

    /// Runs `work` as a task, and advances until it has ended.
    func complete<Found: Sendable>(
        _ work: @escaping @Sendable () async throws -> Found
    ) throws -> Found {
        let result = Mutex<Result<Found, any Error>?>(nil)
        let task = self.spawn {
            do {
                let found = try await work()
                result.withLock { $0 = .success(found) }
            } catch {
                result.withLock { $0 = .failure(error) }
            }
        }
        defer { task.cancel() }
        guard
            let ended = self.advance(
                within: VirtualCluster.patience,
                until: { result.withLock { $0 } }
            )
        else {
            throw VirtualCluster.Timeout(awaited: "the end of a call")
        }
        return try ended.get()
    }
}

/// Runs each job as a step of the loop.
private final class VirtualPool: ThreadPool {
    let threads: Int
    private let runtime: VirtualRuntime
    private let isActive = Atomic(true)

    init(_ runtime: VirtualRuntime, threads: Int) {
        (self.runtime, self.threads) = (runtime, threads)
    }

    func submit(_ job: @escaping @Sendable (Bool) -> Void) {
        self.runtime.execute {
            self.runtime.run({ job(self.isActive.load(ordering: .relaxed)) }, on: self)
        }
    }

    func stop(then done: @escaping @Sendable () -> Void) {
        self.join()
        self.runtime.execute(done)
    }

    func join() { self.isActive.store(false, ordering: .relaxed) }
}
