internal import Flags
internal import Synchronization

/// Reports the latency and the failure of requests, for each flag that they read.
///
/// One task watches the timeouts of all requests, and ends when none is open.
package final class RequestReporter: Sendable {
    private struct State {
        var open: [ObjectIdentifier: RequestReads] = [:]
        var isWatched = false
    }

    private let flags: any FlagEvaluating
    private let timeout: Duration
    private let state = Mutex(State())

    /// - Parameter timeout: the time after which a request that has not ended is reported as an error.
    package init(to flags: any FlagEvaluating, timeout: Duration) {
        self.flags = flags
        self.timeout = min(max(timeout, .zero), ClientLimits.requestTimeoutMax)
    }

    /// Runs the handler of a request, and passes on its result or its error.
    package func measure<Response>(
        isFailure: (Result<Response, any Error>) -> Bool,
        _ handler: () async throws -> Response
    ) async throws -> Response {
        let request = RequestReads(of: self.flags)
        let isWatched = self.state.withLock { state in
            state.open[ObjectIdentifier(request)] = request
            return exchange(&state.isWatched, with: true)
        }
        // Detached, so that it does not keep the task-local values of this request.
        if !isWatched { Task.detached { await self.watch() } }
        let result: Result<Response, any Error>
        do {
            result = .success(try await request.whileCurrent(handler))
        } catch {
            result = .failure(error)
        }
        self.report(request, isFailed: isFailure(result))
        return try result.get()
    }

    private func report(_ request: RequestReads, isFailed: Bool) {
        self.state.withLock { $0.open[ObjectIdentifier(request)] = nil }
        let latency = UsageEvent.latency(.now - request.start)
        for (subject, variants) in request.end() {
            for variant in variants {
                for event in isFailed ? [latency, .error] : [latency] {
                    self.flags.track(
                        event,
                        subject.key,
                        variation: variant,
                        context: subject.context
                    )
                }
            }
        }
    }

    private func watch() async {
        while let oldest = self.oldestStart() {
            // The pause bounds the work when many requests hang.
            let deadline = max(oldest + self.timeout, .now + self.timeout / 100)
            try? await Task.sleep(until: deadline)
            let limit = ContinuousClock.now - self.timeout
            let overdue = self.state.withLock { $0.open.values.filter { $0.start <= limit } }
            for request in overdue { self.report(request, isFailed: true) }
        }
    }

    /// `nil` if no request is open; the next one then starts a new watch.
    private func oldestStart() -> ContinuousClock.Instant? {
        self.state.withLock { state in
            state.isWatched = !state.open.isEmpty
            return state.open.values.lazy.map(\.start).min()
        }
    }
}
