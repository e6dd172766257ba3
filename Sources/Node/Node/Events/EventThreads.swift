internal import Events
internal import Logging
internal import NIOPosix
internal import Service
internal import Synchronization

/// The threads that work on raw events; no flag, push or guardrail waits for any of them.
final class EventThreads: Sendable {
    let keeper: EventKeeper
    /// Read the file, and compute answers.
    let readers = NIOThreadPool(numberOfThreads: 2)
    /// Wait for the engine: one delivers, and the others query.
    let delivery = NIOThreadPool(numberOfThreads: 1)
    let queries = NIOThreadPool(numberOfThreads: 4)
    let calls = WaitingCalls(perOrganizationMax: NodeLimits.eventQueriesPerOrganizationMax)
    let localCalls = WaitingCalls(perOrganizationMax: NodeLimits.recordReadsMax)
    /// The breakdowns that are running.
    let breakdowns = Atomic(0)
    let caller: MemberCaller
    let results = EngineResults()

    init(_ configuration: NodeConfiguration, time: ClusterTime, logger: Logger) {
        self.keeper = EventKeeper(configuration, time: time, logger: logger)
        self.caller = MemberCaller(configuration)
        self.readers.start()
        for pool in [self.delivery, self.queries] where configuration.events.engine != nil {
            pool.start()
        }
    }

    /// Finishes the writes, and waits for no query and no engine.
    func stop() async {
        for pool in [self.readers, self.delivery, self.queries] { pool.shutdownGracefully { _ in } }
        await self.keeper.stop()
    }
}

extension NIOThreadPool {
    /// Runs blocking work on raw events.
    func attempt<Found: Sendable>(
        _ work: @escaping @Sendable () throws -> Found
    ) async throws(EventError) -> Found {
        let result = try? await self.runIfActive {
            Result(catching: work).mapError(EventError.init(wrapping:))
        }
        return try (result ?? .failure(EventError("the node stops"))).get()
    }
}
