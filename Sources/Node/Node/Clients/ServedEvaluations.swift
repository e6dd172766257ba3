internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Measurement
internal import NIOCore
internal import Service

/// Gathers the evaluations that an event loop serves in one turn, and counts them together at its end.
final class ServedEvaluations {
    private let eventLoop: any EventLoop
    private let usage: UsageCounter
    private let time: NodeTime
    private var batch: ServedBatch?

    init(on eventLoop: any EventLoop, _ services: NodeServices) {
        (self.eventLoop, self.usage, self.time) = (eventLoop, services.usage, services.time)
    }

    func add(
        _ evaluation: consuming ServedEvaluation,
        in environment: EnvironmentID,
        to caller: Caller,
        from shared: SharedStore
    ) {
        let takes = inPlace(&self.batch) { $0?.takes(in: environment, to: caller, from: shared) }
        if takes == nil { self.eventLoop.assumeIsolated().execute { self.count() } }
        if takes != true {
            self.count()
            self.batch = ServedBatch(in: environment, to: caller, from: shared, now: self.time.now)
        }
        self.batch?.evaluations.append(evaluation)
    }

    private func count() { if let batch = self.batch.take() { self.usage.count(batch) } }
}

@available(*, unavailable)
extension ServedEvaluations: Sendable {}
