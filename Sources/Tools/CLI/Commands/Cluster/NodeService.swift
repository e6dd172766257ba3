internal import Glibc
internal import Logging
internal import Node
internal import ServiceLifecycle
internal import UnixSignals

/// Runs a node or a relay in a service group, which shuts it down on signals.
struct NodeService: Service {
    let serve: @Sendable () async throws -> Void

    func run() async throws { try await self.serve() }

    /// Returns after SIGTERM or SIGINT, or when the service ends by itself, as a removed node does.
    func runUntilSignal(logger: Logger) async throws {
        let service = ServiceGroupConfiguration.ServiceConfiguration(
            service: self,
            successTerminationBehavior: .gracefullyShutdownGroup
        )
        try await ServiceGroup(
            configuration: ServiceGroupConfiguration(
                services: [service],
                gracefulShutdownSignals: [.sigterm, .sigint],
                logger: logger
            )
        ).run()
    }
}

extension LogOptions {
    /// Ends a node or a relay with an error in the format of its log.
    func fail(_ message: Logger.Message, _ error: NodeError, logger: Logger) throws {
        guard self.logFormat == .json else { throw CommandFailure(.failed, error.message) }
        logger.critical(message, metadata: ["error": "\(error.message)"])
        Glibc.exit(ExitStatus.failed.rawValue)
    }
}
