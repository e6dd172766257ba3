package import Logging
internal import Synchronization

/// Collects the errors that nodes log.
package final class LogBook: Sendable {
    private let lines = Mutex<[String]>([])

    package init() {}

    package var entries: [String] { self.lines.withLock { $0 } }

    package var logger: Logger { Logger(label: "test") { _ in Handler(book: self) } }

    private struct Handler: LogHandler {
        let book: LogBook
        var metadata = Logger.Metadata()
        var logLevel = Logger.Level.error

        subscript(metadataKey key: String) -> Logger.Metadata.Value? {
            get { self.metadata[key] }
            set { self.metadata[key] = newValue }
        }

        func log(event: LogEvent) {
            let line = "\(event.message) \(event.metadata ?? [:])"
            self.book.lines.withLock { $0.append(line) }
        }
    }
}
