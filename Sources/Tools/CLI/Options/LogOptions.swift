internal import ArgumentParser
internal import Logging
internal import Node

/// The options for the log of a node.
struct LogOptions: ParsableArguments {
    enum Format: String, CaseIterable, ExpressibleByArgument {
        case text
        case json
    }

    @Option(help: "The log level: trace, debug, info, notice, warning, error or critical.")
    var logLevel: String = "notice"

    @Option(help: "The log format.")
    var logFormat = Format.text

    @Option(
        name: .customLong("log-slow-ms"),
        help: ArgumentHelp(
            "Log a warning for requests that take this long.",
            valueName: "milliseconds"
        )
    )
    var slowMilliseconds = NodeEnvironment().slowMilliseconds

    /// A logger that writes to standard error.
    func logger() throws(CommandFailure) -> Logger {
        guard let level = Logger.Level(rawValue: self.logLevel) else {
            throw .usage(
                "'\(self.logLevel)' is not a log level: expected trace, debug, info, notice, "
                    + "warning, error or critical"
            )
        }
        var logger = Logger(label: "bandera") { label -> any LogHandler in
            switch self.logFormat {
            case .text: StreamLogHandler(label: label, stream: LogOutput())
            case .json: JSONLogHandler()
            }
        }
        logger.logLevel = level
        return logger
    }
}
