internal import FlagStore
internal import Flags
internal import Statistics

extension GuardrailInputs {
    /// The standard errors below which no table has a p-value that matters.
    private static let scoreMin = 2.0

    /// Takes the figures of two groups, at the cut that shows most harm.
    init(
        _ guardrail: Guardrail,
        feature: GroupSummary,
        control: GroupSummary,
        alpha: Double,
        boundAlpha: Double,
        lacksControl: Bool
    ) {
        self.init(
            feature: GroupFigures(feature, for: guardrail),
            control: GroupFigures(control, for: guardrail),
            alpha: alpha,
            boundAlpha: boundAlpha,
            lacksControl: lacksControl
        )
        // From the worst score to the best.
        let isDescending = guardrail.testedMetric.lowerIsBetter
        var cells = [feature, control].map {
            ArraySlice(isDescending ? $0.cells.reversed() : $0.cells)
        }
        var (beyond, best) = ([0, 0], 1.0)
        func next() -> GroupSummary.Cell? {
            guard let first = cells[0].first, let second = cells[1].first else {
                return cells[0].first ?? cells[1].first
            }
            return (first.level > second.level) == isDescending ? first : second
        }
        while !cells[0].isEmpty, let level = next()?.level {
            for group in 0...1 where cells[group].first?.level == level {
                beyond[group] += cells[group].removeFirst().units
            }
            let test = FisherTest(
                beyond[0],
                of: feature.sums.units,
                against: beyond[1],
                of: control.sums.units
            )
            guard test.score >= Self.scoreMin, test.probability < best, let cut = next()?.level
            else { continue }
            let pValue = test.pValue
            guard pValue < best else { continue }
            (best, self.cut) = (pValue, cut.number / GroupSummary.scale)
            self.feature?.unitsBeyond = UInt64(beyond[0])
            self.control?.unitsBeyond = UInt64(beyond[1])
        }
    }

    /// The probability that the random assignment alone puts so many of the feature's units beyond the cut.
    var pValue: Double {
        guard let feature, let control, feature.unitsBeyond <= feature.units,
            control.unitsBeyond <= control.units,
            max(feature.units, control.units) <= ExperimentLimits.engineUnitsMax
        else { return 1 }
        return FisherTest(
            Int(feature.unitsBeyond),
            of: Int(feature.units),
            against: Int(control.unitsBeyond),
            of: Int(control.units)
        ).pValue
    }
}

extension GroupFigures {
    /// `nil` if no unit has a value.
    init?(_ group: GroupSummary, for guardrail: Guardrail) {
        let (metric, sums) = (guardrail.testedMetric, group.sums)
        guard sums.units > 0 else { return nil }
        let denominator = max(sums.y.double, Double(EventTotal.scale))
        self.init(
            units: UInt64(sums.units),
            affectedUnits: UInt64(sums.nonzeroUnits),
            events: sums.y.double / Double(EventTotal.scale),
            value: sums.x.double / denominator,
            typicalValue: group.mean(capping: metric.usesValues ? 1 + sums.nonzeroUnits / 200 : 1),
            unitsBeyond: 0
        )
        if let level = metric.quantile {
            // The events of one unit are alike, so each unit counts as one value.
            let spread = 2 * (level * (1 - level) / max(1, sums.effectiveUnits)).squareRoot()
            let quantiles = [level - spread, level, level + spread].map {
                (group.values.quantile(min(max($0, 0), 1), of: 0) ?? 0) / Double(EventTotal.scale)
            }
            (self.value, self.typicalValue) = (quantiles[1], quantiles[1])
            self.standardError =
                spread < min(level, 1 - level) ? (quantiles[2] - quantiles[0]) / 4 : nil
        } else if metric.lowerIsBetter, !metric.usesValues {
            // About zero and not about the mean, so that one error less never widens the bounds.
            self.standardError = sums.xx.double.squareRoot() / denominator
        } else {
            self.standardError = Moments(sums).ratio?.estimate.standardError
        }
    }
}

extension GroupSummary {
    /// The mean score, in which the `count` highest ones are lowered to the next one.
    fileprivate func mean(capping count: Int) -> Double {
        var (rest, sum) = (self.sums.units > 2 ? count : 0, 0.0)
        var capped = 0
        for cell in self.cells.reversed() {
            let skipped = min(rest, cell.units)
            (rest, capped) = (rest - skipped, capped + skipped)
            guard skipped < cell.units else { continue }
            sum += cell.sum.double / Double(cell.units) * Double(cell.units - skipped + capped)
            capped = 0
        }
        return sum / Double(self.sums.units) / Self.scale
    }
}

extension Guardrail {
    /// The guardrail as it is tested: a percentile with a threshold limits the share of values beyond it.
    var tested: Guardrail { self.exceedance ?? self }

    /// The metric that its figures are about.
    var testedMetric: FlagMetric { self.tested.metric ?? .errorRate }
}
