internal import BanderaClientProtocol
package import Flags
internal import Synchronization

/// Joins evaluations with the span of their request, from any thread.
///
/// A child span ends before its request, and so can arrive in an earlier batch. That happens mostly to slow
/// requests, which guardrails must not miss. Its evaluations therefore wait here.
package final class TraceJoiner: Sendable {
    private struct Key: Hashable {
        let environment: String
        let span: TraceBatch.SpanID
    }

    /// The evaluations of one organization, by the ancestor span that they wait for.
    private struct Waiting {
        var spans: [Key: (since: Timestamp, evaluations: Set<TraceBatch.Evaluation>)] = [:]
        var bytes = 0

        /// Adds evaluations, once however often their batch is retried; `false` if there is no room.
        mutating func add(_ new: [TraceBatch.Evaluation], for key: Key, now: Timestamp) -> Bool {
            guard self.bytes + new.bytes <= OTLPLimits.waitingBytesMax else { return false }
            for evaluation in new
            where self.spans[key, default: (now, [])].evaluations.insert(evaluation).inserted {
                self.bytes += evaluation.bytes
            }
            return true
        }

        mutating func remove(_ key: Key) {
            self.bytes -= self.spans.removeValue(forKey: key)?.evaluations.bytes ?? 0
        }
    }

    private let organizations = Mutex<[String: Waiting]>([:])

    package init() {}

    /// Translates the requests that end in a batch, and keeps the evaluations of the others.
    ///
    /// Follow it with `accepted` if the intake has taken the report. Until then, a retry gives the same report.
    package func join(
        _ batch: TraceBatch,
        in environment: EnvironmentID,
        now: Timestamp
    ) -> TraceReport {
        func key(_ span: TraceBatch.SpanID) -> Key {
            Key(environment: environment.environment, span: span)
        }
        var report = TraceReport(of: batch, in: environment)
        let spans = Dictionary(batch.spans.map { ($0.id, $0) }) { first, _ in first }
        var found = spans.mapValues(\.evaluations)
        self.update(environment) { waiting in
            let limit = now.advanced(by: -OTLPLimits.waitMilliseconds)
            let old = waiting.spans.filter { $0.value.since < limit }
            for key in old.keys { waiting.remove(key) }
            report.expired = old.count
            for id in spans.keys {
                guard let earlier = waiting.spans[key(id)]?.evaluations else { continue }
                found[id]?.append(contentsOf: earlier)
                report.joined.append(id)
            }
        }
        var requests: [TraceBatch.SpanID: [TraceBatch.Evaluation]] = [:]
        var orphans: [(ancestor: Key, evaluations: [TraceBatch.Evaluation])] = []
        for (id, evaluations) in found where !evaluations.isEmpty {
            let path = sequence(first: id) { spans[$0]?.parent }.prefix(OTLPLimits.depthMax)
            let top = path.reduce(id) { $1 }
            if id.trace == 0 || id.span == 0 || spans[top]?.parent != nil {
                report.reject(.malformed)
            } else if spans[top] == nil {
                orphans.append((key(top), evaluations))
            } else {
                requests[top, default: []] += evaluations
            }
        }
        for span in batch.spans {
            guard let evaluations = requests.removeValue(forKey: span.id) else { continue }
            report.add(span, evaluations)
        }
        self.update(environment) { waiting in
            for orphan in orphans
            where !waiting.add(orphan.evaluations, for: orphan.ancestor, now: now) {
                report.reject(.noRoom)
            }
        }
        return report
    }

    /// Removes the evaluations that have waited for the spans of a report.
    package func accepted(_ report: TraceReport) {
        let environment = report.usage.environment
        self.update(environment) { waiting in
            for id in report.joined {
                waiting.remove(Key(environment: environment.environment, span: id))
            }
        }
    }

    private func update(_ environment: EnvironmentID, _ change: (inout Waiting) -> Void) {
        self.organizations.withLock { organizations in
            var waiting = organizations.removeValue(forKey: environment.organization) ?? Waiting()
            change(&waiting)
            if !waiting.spans.isEmpty { organizations[environment.organization] = waiting }
        }
    }
}

extension TraceBatch.Evaluation {
    /// An estimate of its memory.
    fileprivate var bytes: Int {
        let context = self.context
        let texts =
            [self.flag, self.variant, context.targetingKey]
            + [context.company, context.plan, context.role, context.region]
            + context.attributes.flatMap { [$0.name, $0.value.description] }
        return texts.reduce(256) { $0 + 32 + $1.utf8.count }
    }
}

extension Sequence<TraceBatch.Evaluation> {
    fileprivate var bytes: Int { self.reduce(0) { $0 + $1.bytes } }
}
