package import Flags

extension FeatureMetrics {
    /// The metrics of `flag` from everything that was ever reported of it.
    ///
    /// Each formula is in the documentation of its property.
    package init(_ totals: UsageTotals, of flag: Flag) {
        let all = UsageCounts(sumOf: totals.variations) { _ in true }
        let with = UsageCounts(sumOf: totals.variations) { flag.givesFeature($0) == true }
        let without = UsageCounts(sumOf: totals.variations) { flag.givesFeature($0) == false }
        let users = totals.users()
        var impact: Double?
        if let slow = with.meanLatency, let base = without.meanLatency, base > 0 {
            impact = slow / base - 1
        }
        self.init(
            flag: flag.key,
            usageCount: all.evaluations,
            errorRate: all.errorRate,
            performanceImpact: impact,
            adoptionRate: share(totals.users { flag.givesFeature($0) == true }, of: users),
            userFeedbackScore: all.meanFeedback,
            users: users,
            lastUpdated: totals.lastUpdated,
            variations: totals.variations.map { variation in
                let users = HyperLogLog(registers: variation.registers)?.estimate ?? 0
                return VariationMetrics(variation, of: flag, users: users)
            }
        )
    }

    /// The error rate of the variations that give the feature, or of those that do not.
    package func errorRate(withFeature: Bool) -> Double? {
        var sum = UsageCounts()
        for one in self.variations where one.hasFeature == withFeature {
            var counts = UsageCounts()
            (counts.evaluations, counts.errors) = (one.evaluations, one.errors)
            sum.add(counts)
        }
        return sum.errorRate
    }
}

extension PeriodMetrics {
    /// The metrics of `flag` from its counts in a period, and in the period's latest minute.
    package init(
        _ counts: [String: UsageCounts],
        latest: [String: UsageCounts],
        in period: Range<Timestamp>,
        of flag: Flag
    ) {
        func sorted(_ counts: [String: UsageCounts]) -> [UsageTotals.Variation] {
            counts.map { UsageTotals.Variation(name: $0, counts: $1) }.sorted { $0.name < $1.name }
        }
        func adoption(_ variations: [UsageTotals.Variation]) -> Double? {
            let with = UsageCounts(sumOf: variations) { flag.givesFeature($0) == true }
            let known = UsageCounts(sumOf: variations) { flag.givesFeature($0) != nil }
            return share(with.evaluations, of: known.evaluations)
        }
        let variations = sorted(counts)
        self.init(
            from: period.lowerBound,
            to: period.upperBound,
            adoptionRate: adoption(variations),
            latestAdoptionRate: adoption(sorted(latest)),
            variations: variations.prefix(UsageLimits.variationsPerFlagMax + 1).map {
                VariationMetrics($0, of: flag, users: nil)
            }
        )
    }
}

extension VariationMetrics {
    fileprivate init(_ variation: UsageTotals.Variation, of flag: Flag, users: UInt64?) {
        let counts = variation.counts
        self.init(
            variation: variation.name,
            hasFeature: flag.givesFeature(variation.name) == true,
            evaluations: counts.evaluations,
            errors: counts.errors,
            errorRate: counts.errorRate,
            latencyMilliseconds: counts.meanLatency.map { $0 / 1_000 },
            userFeedbackScore: counts.meanFeedback,
            users: users
        )
    }
}

extension Flag {
    /// Whether a reported variation is another than the off variation; `nil` for none, or one that the flag
    /// did not have.
    fileprivate func givesFeature(_ variation: String) -> Bool? {
        variation.isEmpty || variation == UsageRow.others ? nil : variation != self.offVariation
    }
}

extension UsageCounts {
    fileprivate init(sumOf variations: [UsageTotals.Variation], where isCounted: (String) -> Bool) {
        self.init()
        for variation in variations where isCounted(variation.name) { self.add(variation.counts) }
    }

    fileprivate var errorRate: Double? {
        share(self.errors, of: max(self.evaluations, self.errors))
    }

    /// In microseconds.
    fileprivate var meanLatency: Double? {
        self.latencies == 0 ? nil : Double(self.latencyMicroseconds) / Double(self.latencies)
    }

    fileprivate var meanFeedback: Double? {
        self.feedbacks == 0
            ? nil : Double(self.feedbackThousandths) / Double(self.feedbacks) / 1_000
    }
}

/// 0 through 1; `nil` of nothing.
private func share(_ part: UInt64, of whole: UInt64) -> Double? {
    whole == 0 ? nil : min(1, Double(part) / Double(whole))
}
