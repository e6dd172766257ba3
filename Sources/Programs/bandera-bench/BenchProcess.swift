internal import Glibc
internal import NIOCore
internal import NIOPosix

/// The few things that the bench asks of the operating system.
enum BenchProcess {
    /// The thread of loads that take turns.
    static let eventLoop: any EventLoop = MultiThreadedEventLoopGroup(numberOfThreads: 1).next()

    /// Where clusters keep their data, and so which disk is measured.
    static var temporaryFolder: String {
        let named = unsafe getenv("TMPDIR").map { unsafe String(cString: $0) } ?? ""
        return named.isEmpty ? "/tmp" : named
    }

    /// Discards all further messages.
    static func silence() { _ = unsafe dup2(open("/dev/null", O_WRONLY), 2) }

    /// Ends the process without running anything more.
    static func exit(_ code: Int32) -> Never { _exit(code) }

    /// Nanoseconds of the monotonic clock.
    static func nanoseconds() -> UInt64 {
        var time = timespec()
        unsafe clock_gettime(CLOCK_MONOTONIC, &time)
        return UInt64(time.tv_sec) * 1_000_000_000 + UInt64(time.tv_nsec)
    }

    /// Milliseconds since 1970.
    static func wallMilliseconds() -> Int64 {
        var time = timespec()
        unsafe clock_gettime(CLOCK_REALTIME, &time)
        return Int64(time.tv_sec) * 1_000 + Int64(time.tv_nsec) / 1_000_000
    }

    /// Nanoseconds of processor time of this thread.
    static func threadNanoseconds() -> UInt64 {
        var time = timespec()
        unsafe clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
        return UInt64(time.tv_sec) * 1_000_000_000 + UInt64(time.tv_nsec)
    }

    /// Leaves the processor for a tenth of a millisecond.
    static func pause() { _ = usleep(100) }

    /// A line of progress, on standard error.
    static func progress(_ text: String) {
        let bytes = Array("\(text)\n".utf8)
        _ = unsafe bytes.withUnsafeBytes { unsafe write(2, $0.baseAddress, $0.count) }
    }

    /// Raises the soft limit of open files to the hard one; processes started later inherit it.
    static func raiseFileLimit() {
        guard var limit = self.fileLimit else { return }
        limit.rlim_cur = limit.rlim_max
        _ = unsafe setrlimit(self.openFiles, &limit)
    }

    /// Fails unless this process may open so many connections.
    static func requireFiles(connections: Int) throws {
        let needed = connections + BenchLimits.spareFiles
        guard let limit = self.fileLimit?.rlim_max, limit < needed else { return }
        throw BenchError(
            "this needs \(needed) open files, but the limit is \(limit): raise ulimit -Hn, or "
                + "measure fewer subscribers"
        )
    }

    private static let openFiles = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)

    private static var fileLimit: rlimit? {
        var limit = rlimit()
        return unsafe getrlimit(self.openFiles, &limit) == 0 ? limit : nil
    }

    /// Runs `body` on a thread of its own when the process is asked to end.
    static func onInterruption(_ body: @escaping @Sendable () -> Void) {
        guard let (reading, _) = Self.interruptions else { return }
        let thread = NIOThreadPool(numberOfThreads: 1)
        thread.start()
        thread.submit { _ in
            var byte: UInt8 = 0
            // A child that ends may interrupt the wait.
            while unsafe read(reading, &byte, 1) != 1 {}
            body()
        }
        for number in [SIGINT, SIGTERM] {
            // A handler may do next to nothing, but it may write to a pipe (signal-safety(7)).
            _ = signal(number) { _ in
                guard let (_, writing) = BenchProcess.interruptions else { return }
                var byte: UInt8 = 1
                _ = unsafe write(writing, &byte, 1)
            }
        }
    }

    /// The two ends of the pipe through which signals are told; made before handlers need it.
    private static let interruptions: (reading: Int32, writing: Int32)? = {
        var ends: [Int32] = [-1, -1]
        return unsafe pipe(&ends) == 0 ? (ends[0], ends[1]) : nil
    }()
}
