package import Logging
internal import Synchronization

/// What a program logs, from its first line on: events may be told before a test listens.
package final class RecordedLog: Sendable {
    private let lines = Mutex([String]())

    package init() {}

    /// Writes into this log.
    package var logger: Logger {
        Logger(label: "test") { _ in Handler(log: self) }
    }

    /// Waits for a line that has `text`, its metadata included.
    package func has(_ text: String) async {
        while !self.lines.withLock({ $0.contains { $0.contains(text) } }) { await Task.yield() }
    }

    private struct Handler: LogHandler {
        let log: RecordedLog
        var metadata: Logger.Metadata = [:]
        var logLevel = Logger.Level.trace

        subscript(metadataKey key: String) -> Logger.Metadata.Value? {
            get { self.metadata[key] }
            set { self.metadata[key] = newValue }
        }

        func log(event: LogEvent) {
            let line = "\(event.level) \(event.message) \(event.metadata ?? [:])"
            self.log.lines.withLock { $0.append(line) }
        }
    }
}
