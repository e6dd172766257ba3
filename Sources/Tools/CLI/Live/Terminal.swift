internal import Glibc
internal import Synchronization

/// The terminal in full-screen mode: the alternate screen, no cursor, and unbuffered keys.
struct Terminal {
    /// What the user asked for, with a key or a signal.
    enum Request {
        case quit
        case interrupt
        case suspend
    }

    private static let isInterrupted = Atomic(false)
    private var original = termios()

    /// Whether input and output are a terminal that can move its cursor.
    static var isAvailable: Bool {
        StandardStreams.isInputTerminal && StandardStreams.isOutputTerminal
            && Files.environment["TERM"] != "dumb"
    }

    /// The size of the window; 80 by 24 if the terminal does not report one.
    var size: (columns: Int, rows: Int) { Self.reportedSize ?? (80, 24) }

    /// The size of the window, if the terminal reports one.
    static var reportedSize: (columns: Int, rows: Int)? {
        var size = winsize()
        _ = unsafe ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size)
        return size.ws_col > 0 && size.ws_row > 0 ? (Int(size.ws_col), Int(size.ws_row)) : nil
    }

    /// Starts full-screen mode.
    ///
    /// Signals become requests, so that the caller can restore the terminal before it exits.
    mutating func enter() {
        // Initialized before a signal can arrive: a handler must not wait.
        _ = Self.isInterrupted.load(ordering: .relaxed)
        for number in [SIGINT, SIGTERM, SIGHUP, SIGQUIT] {
            signal(number) { _ in Terminal.isInterrupted.store(true, ordering: .relaxed) }
        }
        _ = unsafe tcgetattr(STDIN_FILENO, &self.original)
        var mode = self.original
        mode.c_lflag &= ~tcflag_t(ICANON | ECHO | ISIG)
        _ = unsafe tcsetattr(STDIN_FILENO, TCSANOW, &mode)
        StandardStreams.output("\u{1b}[?1049h\u{1b}[?25l\u{1b}[?7l")
    }

    /// Restores line wrapping, the cursor, the previous screen and the input mode.
    mutating func restore() {
        _ = unsafe tcsetattr(STDIN_FILENO, TCSANOW, &self.original)
        StandardStreams.output("\u{1b}[?7h\u{1b}[?25h\u{1b}[?1049l")
    }

    /// Returns to the shell until the user resumes the job.
    mutating func suspend() {
        self.restore()
        // Worker threads block SIGTSTP; SIGSTOP cannot be blocked.
        raise(SIGSTOP)
        self.enter()
    }

    /// Replaces the rows of the screen.
    func draw(_ rows: [String]) {
        StandardStreams.output("\u{1b}[H" + rows.map { "\u{1b}[K" + $0 }.joined(separator: "\r\n"))
    }

    /// The pending request, without waiting for one.
    func request() -> Request? {
        if Self.isInterrupted.load(ordering: .relaxed) { return .interrupt }
        var input = pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0)
        while unsafe poll(&input, 1, 0) > 0 {
            var key: UInt8 = 0
            guard unsafe read(STDIN_FILENO, &key, 1) == 1 else { return .interrupt }
            switch key {
            case UInt8(ascii: "q"): return .quit
            case 0x03, 0x1c: return .interrupt  // Ctrl-C, Ctrl-\
            case 0x1a: return .suspend  // Ctrl-Z
            default: continue
            }
        }
        return nil
    }
}
