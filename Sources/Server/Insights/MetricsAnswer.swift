package import BanderaClientProtocol
internal import BanderaUsage
package import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
package import Service

/// The metrics of flags: of their whole life from the state, and of a period from the records.
extension MetricsRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> MetricsResponse {
        let store = context.store
        let bytesMax = context.pageBytesMax
        guard store.hasEnvironment(self.environment) else { throw .noEnvironment(self.environment) }
        let now = context.now
        guard let period = try self.period(now: now) else {
            let answer: @Sendable () -> MetricsResponse = {
                self.page(self.lifetimes(in: store), of: store, bytesMax: bytesMax)
            }
            return self.flag.isEmpty
                ? try await context.compute(for: self.environment.organization, answer) : answer()
        }
        return try await context.records(of: self.environment.organization) {
            ledger throws(Status) in
            var metrics = self.lifetimes(in: store)
            let spans = try self.keptSpans(of: period, in: ledger, now: now)
            try self.addPeriod(spans, to: &metrics, from: ledger, store)
            return self.page(metrics, of: store, bytesMax: bytesMax)
        }
    }

    private func period(now: Timestamp) throws(Status) -> Range<Timestamp>? {
        guard self.from != nil || self.to != nil else { return nil }
        let to = self.to ?? now.advanced(by: 1)
        guard let from = self.from, from < to, from <= now else {
            throw Status(
                code: .invalidArgument,
                message: "a period needs a start (from) that is past, and before its end (to)",
                detail: ErrorDetail(reason: .invalid)
            )
        }
        return from..<to
    }

    /// The part of a period that was not pruned: the answer names it, instead of the whole.
    private func keptSpans(
        of period: Range<Timestamp>,
        in ledger: Ledger,
        now: Timestamp
    ) throws(Status) -> UsageSpans {
        let pruned = try Status.reading { () throws(LedgerError) in
            try ledger.usagePrunedUntil(of: self.environment.organization)
        }
        let from = max(period.lowerBound, pruned ?? period.lowerBound)
        guard from < period.upperBound else {
            throw Status(
                code: .outOfRange,
                message: "the usage before \(from.rfc3339) was pruned: name a later period",
                detail: ErrorDetail(reason: .pruned)
            )
        }
        return UsageSpans(from: from, to: period.upperBound, now: now)
    }

    /// Those of one flag more than a page holds.
    private func lifetimes(in store: FlagStore) -> [FeatureMetrics] {
        guard self.flag.isEmpty else {
            return store.metrics(self.environment, FlagKey(self.flag)).map { [$0] } ?? []
        }
        return store.metrics(in: self.environment, after: self.after, limit: self.count + 1)
    }

    private var count: Int {
        ServiceLimits.count(self.limit, most: InsightLimits.metricsPerAnswerMax)
    }

    private func page(
        _ metrics: [FeatureMetrics],
        of store: FlagStore,
        bytesMax: Int
    ) -> MetricsResponse {
        let page = AnswerPage(
            metrics,
            countMax: self.count,
            bytesMax: bytesMax
        ) { MetricsResponse(revision: .zero, metrics: [$0]).encode().count }
        return MetricsResponse(
            revision: store.applied,
            metrics: page.elements,
            hasMore: page.hasMore,
            uncounted: store.uncountedEvents(in: self.environment)
        )
    }

    private func addPeriod(
        _ period: UsageSpans,
        to metrics: inout [FeatureMetrics],
        from ledger: Ledger,
        _ store: FlagStore
    ) throws(Status) {
        guard let first = metrics.first?.flag, let last = metrics.last?.flag else { return }
        var room = InsightLimits.metricsRowsMax
        func visit(
            _ resolution: UsageResolution,
            _ range: Range<Timestamp>,
            _ take: (UsageRow) -> Void
        ) throws(Status) {
            var selection = UsageSelection(
                environment: self.environment,
                flag: first.rawValue,
                from: range.lowerBound,
                to: range.upperBound,
                resolution: resolution
            )
            selection.lastFlag = last.rawValue
            _ = try Status.reading { () throws(LedgerError) in
                try ledger.visitUsage(selection, rowsMax: room + 1) {
                    room -= 1
                    take($0)
                }
            }
            guard room < 0 else { return }
            throw Status(
                code: .invalidArgument,
                message: "the period has too much usage: name a shorter one, or one flag",
                detail: ErrorDetail(reason: .limitExceeded)
            )
        }
        var sums: [FlagKey: [String: UsageCounts]] = [:]
        for span in period.spans {
            try visit(span.resolution, span.range) { row in
                sums[row.flag, default: [:]][row.variation, default: UsageCounts()].add(row.counts)
            }
        }
        var latest: [FlagKey: (start: Timestamp, counts: [String: UsageCounts])] = [:]
        let end = period.range.upperBound
        let recent = end.advanced(by: -10 * UsageResolution.minute.milliseconds)
        // The newest minute comes first.
        try visit(.minute, max(recent, period.range.lowerBound)..<end) { row in
            guard row.counts.evaluations > 0, latest[row.flag]?.start ?? row.start == row.start
            else { return }
            latest[row.flag, default: (row.start, [:])].counts[row.variation] = row.counts
        }
        for index in metrics.indices {
            let key = metrics[index].flag
            guard let flag = store.flag(self.environment, key)?.flag else { continue }
            metrics[index].period = PeriodMetrics(
                sums[key] ?? [:],
                latest: latest[key]?.counts ?? [:],
                in: period.range,
                of: flag
            )
        }
    }
}
