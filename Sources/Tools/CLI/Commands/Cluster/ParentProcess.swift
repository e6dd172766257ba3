internal import Glibc

/// The process that started this one.
enum ParentProcess {
    private static let interval = Duration.milliseconds(250)

    /// Asks this process to end once its parent is gone, however that came.
    static func endsThisOne() {
        let parent = getppid()
        // Lives as long as the process.
        Task.detached {
            while getppid() == parent { try? await Task.sleep(for: Self.interval) }
            kill(getpid(), SIGTERM)
        }
    }
}
