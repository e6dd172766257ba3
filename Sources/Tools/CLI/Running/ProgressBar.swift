/// Progress on standard error, if that is a terminal; nothing for work that ends at once.
struct ProgressBar {
    private let total: Int
    private let isVisible = StandardStreams.isErrorTerminal
    private var next = ContinuousClock.now + .milliseconds(500)
    private var isShown = false

    /// A bar for so many changes.
    init(total: Int) { self.total = total }

    /// Shows how many are done, a few times per second.
    mutating func show(_ done: Int) {
        guard self.isVisible, ContinuousClock.now >= self.next else { return }
        self.next = ContinuousClock.now + .milliseconds(100)
        self.isShown = true
        StandardStreams.error("\r" + Self.text(done, of: self.total))
    }

    /// Removes the bar.
    mutating func clear() {
        guard self.isShown else { return }
        self.isShown = false
        StandardStreams.error("\r\u{1B}[K")
    }

    /// Such as `[==========          ] 12500 of 25000`.
    static func text(_ done: Int, of total: Int) -> String {
        let width = 20
        let filled = total == 0 ? width : width * min(done, total) / total
        let bar =
            String(repeating: "=", count: filled) + String(repeating: " ", count: width - filled)
        return "[\(bar)] \(done) of \(total)"
    }
}
