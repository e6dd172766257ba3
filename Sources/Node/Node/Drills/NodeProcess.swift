internal import FoundationEssentials
internal import Glibc
internal import NIOCore
internal import NIOPosix

/// What a drill does to the process of a node: only a program that runs one node alone gives it.
package struct NodeProcess: Sendable {
    /// Ends the process and starts it again, at once or after an orderly end.
    package let restart: @Sendable (_ isOrderly: Bool) -> Void

    /// - Parameter endOrderly: has the program end as by SIGTERM and call ``startAgain()`` then.
    package init(endOrderly: @escaping @Sendable () -> Void) {
        self.restart = { isOrderly in
            Self.soon { if isOrderly { endOrderly() } else { Self.startAgain() } }
        }
    }

    /// The time in which the answer to who asked leaves the process.
    private static let answerTime = TimeAmount.milliseconds(1)

    /// Waits on the loop that writes the answer, from the end of its turn: another thread could overtake it.
    private static func soon(_ body: @escaping @Sendable () -> Void) {
        let group = MultiThreadedEventLoopGroup.self
        let loop = group.currentEventLoop ?? group.singleton.next()
        loop.execute { loop.scheduleTask(in: Self.answerTime, body) }
    }

    /// Replaces the process by a new one of the same program, with the same id and parent.
    ///
    /// Memory, threads and connections are gone, as after SIGKILL. Whoever supervises the process does
    /// not notice.
    package static func startAgain() {
        // The new one has an initialized folder.
        let arguments = CommandLine.arguments.filter { $0 != "--initialize" }
        for name in (try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd")) ?? [] {
            guard let descriptor = Int32(name), descriptor > STDERR_FILENO else { continue }
            _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC)
        }
        // A mask of this thread would stay.
        var none = sigset_t()
        unsafe sigemptyset(&none)
        unsafe sigprocmask(SIG_SETMASK, &none, nil)
        let words = unsafe Self.cStrings(arguments)
        unsafe _ = execv("/proc/self/exe", words)
        // What was asked for is an end; whoever supervises the node starts it.
        _exit(1)
    }

    /// Stands still, with all connections open.
    ///
    /// Another process lets this one go on, because it cannot do that itself.
    func pause(_ milliseconds: UInt32) {
        let seconds = Double(milliseconds) / 1_000
        let script = "sleep \(seconds); kill -CONT \(Self.id)"
        var waker: pid_t = 0
        let words = unsafe Self.cStrings(["/bin/sh", "-c", script])
        defer { for index in unsafe words.indices { unsafe free(words[index]) } }
        guard unsafe posix_spawn(&waker, "/bin/sh", nil, nil, words, environ) == 0 else { return }
        let child = waker
        Self.soon {
            kill(getpid(), SIGSTOP)
            // Goes on here.
            NIOThreadPool.singleton.submit { _ in
                var status: Int32 = 0
                unsafe _ = waitpid(child, &status, 0)
            }
        }
    }

    private static func cStrings(_ texts: [String]) -> [UnsafeMutablePointer<CChar>?] {
        unsafe texts.map { unsafe strdup($0) } + [nil]
    }

    /// The id of this process.
    static var id: UInt64 { UInt64(getpid()) }

    /// Blocks the calling thread.
    static func sleep(milliseconds: UInt32) { usleep(milliseconds * 1_000) }
}
