internal import Synchronization

/// Shows the latest answer of a command on the whole terminal.
///
/// It runs independently of the requests, so keys work while the cluster does not answer.
final class LiveScreen: Sendable {
    private struct Content {
        let text: String
        let received = ContinuousClock.now
        var problem: String?
    }

    private let content: Mutex<Content>

    init(_ text: String) { self.content = Mutex(Content(text: text)) }

    /// Replaces the answer.
    func show(_ text: String) { self.content.withLock { $0 = Content(text: text) } }

    /// Marks the answer as stale.
    func show(problem: String) { self.content.withLock { $0.problem = problem } }

    /// Draws until the user quits or the task is cancelled, and restores the terminal.
    func run() async throws -> ExitStatus {
        var terminal = Terminal()
        terminal.enter()
        defer { terminal.restore() }
        var drawn: [String] = []
        while true {
            switch terminal.request() {
            case .quit?: return .success
            case .interrupt?: return .usage
            case .suspend?:
                terminal.suspend()
                drawn = []
            case nil: break
            }
            let content = self.content.withLock { $0 }
            let age = content.received.duration(to: .now).components.seconds
            let state = "updated \(age) s ago"
            let footer = "q: quit   " + (content.problem.map { "STALE, \(state): \($0)" } ?? state)
            let rows = Self.rows(content.text, footer: footer, size: terminal.size)
            if rows != drawn { terminal.draw(rows) }
            drawn = rows
            try await Task.sleep(for: .milliseconds(100))
        }
    }

    /// Fits a text to the window, with the footer in the last row.
    static func rows(_ text: String, footer: String, size: (columns: Int, rows: Int)) -> [String] {
        let room = max(0, size.rows - 1)
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        var rows = lines.prefix(room).map(String.init)
        if lines.count > room, room > 0 {
            rows[room - 1] = "(\(lines.count - room + 1) more lines)"
        }
        rows += Array(repeating: "", count: room - rows.count) + [footer]
        return rows.map { row in
            Table.printable(row.count > size.columns ? row.prefix(size.columns - 1) + "…" : row)
        }
    }
}
