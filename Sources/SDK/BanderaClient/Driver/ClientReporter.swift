internal import Flags
internal import Logging

/// Tells what happens to a client: its consumers, the program's log, and its monitoring.
struct ClientReporter: Sendable {
    let broadcast: FlagEventBroadcast
    let metrics: ClientMetrics
    private let logger: Logger
    private let environment: Logger.MetadataValue

    init(_ configuration: ClientConfiguration, _ broadcast: FlagEventBroadcast) {
        self.broadcast = broadcast
        self.metrics = ClientMetrics(configuration.environment)
        self.logger = configuration.logger
        self.environment = .stringConvertible(configuration.environment)
    }

    /// Tells of an event; the log has the cause, too, and the end of what it had as a warning or error.
    func tell(
        _ event: FlagEvent,
        isLogged: Bool = true,
        cause: String = "",
        isRecovery: Bool = false
    ) {
        self.metrics.count(event)
        if isLogged { self.log(event, cause, isRecovery) }
        self.broadcast.send(event)
    }

    private func log(_ event: FlagEvent, _ cause: String, _ isRecovery: Bool) {
        switch event {
        case .failed(let error) where error.code == .expiring:
            self.logger.warning(
                "feature flags: credentials expire soon",
                metadata: self.metadata("error", error)
            )
        case .failed(let error):
            self.logger.error("feature flags: error", metadata: self.metadata("error", error))
        case .stale:
            self.logger.warning("feature flags: stale", metadata: self.metadata("cause", cause))
        case .ready(let freshness):
            self.logger.log(
                level: isRecovery ? .notice : .debug,
                "feature flags: ready",
                metadata: self.metadata("flags", freshness)
            )
        case .connected(let endpoint):
            self.logger.debug(
                "feature flags: connected",
                metadata: self.metadata("node", endpoint)
            )
        case .disconnected, .replaced, .changed, .valuesChanged, .dropped: break
        }
    }

    private func metadata(
        _ name: String,
        _ value: some Sendable
    ) -> Logger.Metadata {
        ["environment": self.environment, name: .string("\(value)")]
    }
}
