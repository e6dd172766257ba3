internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import NIOCore

/// Evaluations at a steady rate, whether or not the node has answered those before: a pause of the
/// node shows in every evaluation that falls into it.
struct SteadyReads: Sendable {
    private let core: NIOLoopBound<SteadyReadsCore>

    static func make(
        _ request: EvaluateRequest,
        connections: [TransportConnection],
        on eventLoop: any EventLoop
    ) async throws -> SteadyReads {
        let body = request.encode()
        let core = try await eventLoop.submit {
            NIOLoopBound(
                SteadyReadsCore(body, connections: connections, eventLoop: eventLoop),
                eventLoop: eventLoop
            )
        }.get()
        return SteadyReads(core: core)
    }

    /// Begins to evaluate.
    func start() async throws {
        let core = self.core
        try await core.eventLoop.submit { core.value.start() }.get()
    }

    /// Ends, and answers how long each evaluation took.
    func stop() async throws -> Latencies {
        let core = self.core
        return try await core.eventLoop.flatSubmit { core.value.stop() }.get()
    }
}

/// The event-loop side of ``SteadyReads``.
final class SteadyReadsCore {
    private let body: [UInt8]
    private let connections: [TransportConnection]
    private let eventLoop: any EventLoop
    private var timer: RepeatedTask?
    private var latencies = Latencies()
    private var begun = 0
    private var open = 0
    private var failure: Status?
    private var end: EventLoopPromise<Latencies>?

    init(_ body: [UInt8], connections: [TransportConnection], eventLoop: any EventLoop) {
        precondition(!connections.isEmpty)
        self.body = body
        self.connections = connections
        self.eventLoop = eventLoop
    }

    func start() {
        precondition(self.timer == nil, "one run at a time")
        self.latencies = Latencies()
        let interval = TimeAmount.microseconds(BenchLimits.steadyReadMicroseconds)
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        self.timer = self.eventLoop.scheduleRepeatedTask(
            initialDelay: interval,
            delay: interval
        ) { _ in bound.value.read() }
    }

    private func read() {
        let startedAt = BenchProcess.nanoseconds()
        let connection = self.connections[self.begun % self.connections.count]
        self.begun += 1
        self.open += 1
        _ = connection.unary(
            ClientMethod.evaluate.rawValue,
            body: self.body,
            timeout: .milliseconds(BenchLimits.attemptMilliseconds)
        ) { result in
            self.latencies.record(nanoseconds: BenchProcess.nanoseconds() - startedAt)
            if case .failure(let status) = result { self.failure = status }
            self.open -= 1
            self.finish()
        }
    }

    func stop() -> EventLoopFuture<Latencies> {
        self.timer?.cancel()
        self.timer = nil
        let end = self.eventLoop.makePromise(of: Latencies.self)
        self.end = end
        self.finish()
        return end.futureResult
    }

    private func finish() {
        guard self.open == 0, let end = self.end else { return }
        self.end = nil
        if let failure = self.failure {
            end.fail(BenchError("an evaluation failed: \(failure)"))
        } else {
            end.succeed(self.latencies)
        }
    }
}

@available(*, unavailable)
extension SteadyReadsCore: Sendable {}
