package import BanderaClientProtocol
internal import Flags

/// The requests of one batch of spans as a report for the intake, and what was left out.
package struct TraceReport: Sendable {
    /// Why the evaluations of a span do not count.
    enum Rejection: String, CaseIterable {
        case malformed = "spans have invalid IDs, times or parents"
        case tooMany = "the batch has too many requests, or a request too many flags"
        case noRoom = "too many evaluations wait for the span of their request"
    }

    /// Equal reads in one request count once, so that an error rate is per request.
    private struct Read: Hashable {
        let flag: String
        let variant: String
        let context: EvaluationContext

        init(_ evaluation: TraceBatch.Evaluation, in request: TraceBatch.Span) {
            self.flag = evaluation.flag
            self.variant = evaluation.variant
            self.context = request.context.merging(evaluation.context)
        }
    }

    package private(set) var usage: UsageReport
    /// The number of spans whose evaluations do not count.
    package private(set) var rejectedSpans: UInt64 = 0
    /// The spans of the batch for which evaluations have waited.
    var joined: [TraceBatch.SpanID] = []
    /// The number of spans that have not arrived in time.
    var expired = 0
    private var rejections: Set<Rejection> = []

    init(of batch: TraceBatch, in environment: EnvironmentID) {
        self.usage = UsageReport(
            environment: environment,
            start: Timestamp(milliseconds: 0),
            client: batch.id | 1,
            number: 1
        )
        self.usage.countsUnits = true
    }

    mutating func reject(_ reason: Rejection) {
        self.rejectedSpans += 1
        self.rejections.insert(reason)
    }

    /// Adds an exposure, a latency and perhaps an error for each flag that a request has read.
    mutating func add(_ request: TraceBatch.Span, _ evaluations: [TraceBatch.Evaluation]) {
        guard let microseconds = request.microseconds else { return self.reject(.malformed) }
        let evaluations = evaluations.sorted { $0.time < $1.time }
        let reads = evaluations.map { Read($0, in: request) }
        var counts = Dictionary(reads.map { ($0, 1) }, uniquingKeysWith: +)
        var units: [EvaluationContext: [UnitEvent]] = [:]
        for (evaluation, read) in zip(evaluations, reads) {
            guard let repeats = counts.removeValue(forKey: read) else { continue }
            func add(_ kind: BuiltInEvent, count: Int = 1, sum: Int64 = 0, at time: Timestamp) {
                let total = EventTotal(count: UInt64(count), sum: sum)
                var event = UnitEvent(kind.rawValue, total, flag: read.flag, variant: read.variant)
                event.time = time
                units[read.context, default: []].append(event)
            }
            if !evaluation.isReported { add(.evaluation, at: evaluation.time) }
            add(.latency, sum: microseconds, at: request.end)
            // Whoever reports the reads counts each: a single error would be diluted by them.
            let errors = evaluation.isReported ? repeats : 1
            if request.isFailed { add(.error, count: errors, at: request.end) }
        }
        guard self.usage.units.count + units.count <= GatewayLimits.unitsMax,
            units.values.allSatisfy({ $0.count <= UnitActivity.eventsMax })
        else { return self.reject(.tooMany) }
        let start = request.end.advanced(by: -microseconds / 1_000)
        self.usage.units += units.map { UnitActivity(context: $0, start: start, events: $1) }
    }

    /// The message of a partial success; empty if everything counts.
    package func warning(given receipt: UsageReceipt) -> String {
        var parts = Rejection.allCases.filter(self.rejections.contains).map(\.rawValue)
        if self.expired > 0 {
            parts.append(
                "the evaluations of \(self.expired) earlier requests were dropped: send all spans "
                    + "of a request to the same node"
            )
        }
        if receipt.dropped > 0 {
            let causes = receipt.uncounted.map { "\($0.count) \($0.cause)" }
            parts.append("events were not counted: \(causes.joined(separator: ", "))")
        }
        return parts.joined(separator: "; ")
    }
}
