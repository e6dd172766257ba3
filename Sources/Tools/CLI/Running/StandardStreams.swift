internal import Glibc
internal import LocalCluster
internal import Synchronization

/// The standard streams, without buffering, so that nothing is lost when the program ends.
enum StandardStreams {

    /// Whether anything was printed to standard output.
    static var hasOutput: Bool { Invocation.current.hasOutput.load(ordering: .relaxed) }

    /// Whether standard output is a terminal.
    static var isOutputTerminal: Bool { self.isTerminal(STDOUT_FILENO) }

    /// Whether standard input is a terminal.
    static var isInputTerminal: Bool { self.isTerminal(STDIN_FILENO) }

    /// Whether standard error is a terminal.
    static var isErrorTerminal: Bool { self.isTerminal(STDERR_FILENO) }

    /// Whether standard output and standard error go to one terminal, pipe or file.
    static var areJoined: Bool {
        var (output, error) = (stat(), stat())
        return unsafe Invocation.current.sandbox == nil && fstat(STDOUT_FILENO, &output) == 0
            && fstat(STDERR_FILENO, &error) == 0
            && (output.st_dev, output.st_ino) == (error.st_dev, error.st_ino)
    }

    /// The columns that tables must fit; `nil` if the output is wide, or goes to no terminal.
    static var width: Int? {
        guard !Invocation.current.isWide.load(ordering: .relaxed) else { return nil }
        guard Invocation.current.sandbox == nil else {
            return Files.environment["COLUMNS"].flatMap { Int($0) }
        }
        return self.isOutputTerminal ? Terminal.reportedSize?.columns : nil
    }

    /// Prints to standard output.
    static func output(_ text: String) {
        if !text.isEmpty { Invocation.current.hasOutput.store(true, ordering: .relaxed) }
        self.write(text, to: STDOUT_FILENO)
    }

    /// Prints to standard error.
    static func error(_ text: String) { self.write(text, to: STDERR_FILENO) }

    /// Prints a warning to standard error: the command goes on.
    static func warn(_ text: String) {
        self.error("warning: \(Invocation.current.suggestions.completing(text))\n")
    }

    /// Prints a warning about a change unless this command has: the write repeats those of its dry run.
    static func warnOnce(_ text: String) {
        let isNew = Invocation.current.warnings.withLock { $0.insert(text).inserted }
        if isNew { self.warn(text) }
    }

    private static func isTerminal(_ descriptor: CInt) -> Bool {
        Invocation.current.sandbox == nil && isatty(descriptor) == 1
    }

    private static func write(_ text: String, to descriptor: CInt) {
        if let sandbox = Invocation.current.sandbox {
            return sandbox.streams.withLock {
                if descriptor == STDOUT_FILENO { $0.output += text } else { $0.error += text }
            }
        }
        // The error cannot be reported if the output is closed.
        if !TextOutput.write(text, to: descriptor) { exit(ExitStatus.failed.rawValue) }
    }
}

/// Writes the log of a node to standard error, line by line.
struct LogOutput: TextOutputStream, Sendable {
    private static let turn = Mutex(())

    func write(_ line: String) {
        // The node keeps running if its log cannot be written.
        Self.turn.withLock { _ in _ = TextOutput.write(line, to: STDERR_FILENO) }
    }
}

/// Handles Ctrl-C.
enum Interruption {
    private static let requests = Atomic<Int>(0)

    /// Whether the user wants a command to stop that ends by itself, see ``endsCommand()``.
    static var isRequested: Bool { self.requests.load(ordering: .relaxed) > 0 }

    /// Ends the program on SIGINT and SIGTERM with the status for cancelled commands.
    static func endsProgram() {
        guard Invocation.current.sandbox == nil else { return }
        for number in [SIGINT, SIGTERM] {
            signal(number) { _ in _exit(ExitStatus.usage.rawValue) }
        }
    }

    /// Lets the command end by itself on SIGINT and SIGTERM; the second signal ends the program.
    static func endsCommand() {
        // Created before a signal can arrive: a handler must not wait.
        self.requests.store(0, ordering: .relaxed)
        for number in [SIGINT, SIGTERM] {
            signal(number) { _ in
                let count = Interruption.requests.add(1, ordering: .relaxed).newValue
                if count > 1 { _exit(ExitStatus.usage.rawValue) }
            }
        }
    }
}
