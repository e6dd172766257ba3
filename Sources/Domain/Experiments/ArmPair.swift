internal import FlagStore
internal import Flags
internal import Statistics

/// The sums of one metric in the control arm and in a treatment arm.
struct ArmPair {
    let control: MetricSums
    let treatment: MetricSums
    /// The extreme units of both arms that the sums contain only up to a cap.
    var cappedUnits = 0
}

extension ArmPair {
    /// Caps the extreme units of both arms alike.
    init(
        _ histograms: [UnitHistogram],
        arm: Int,
        capping select: (UnitHistogram.Caps) -> UnitHistogram.Caps
    ) {
        let caps = select(histograms[0].caps(with: histograms[arm]))
        let (first, second) = (histograms[0].sums(within: caps), histograms[arm].sums(within: caps))
        self.init(
            control: first.sums,
            treatment: second.sums,
            cappedUnits: first.cappedUnits + second.cappedUnits
        )
    }
}

extension MetricSums {
    /// The size of the arm by the spread of its denominators (Kish's effective sample size).
    var effectiveUnits: Double {
        self.yy > 0 ? Double(self.y) * Double(self.y) / Double(self.yy) : 0
    }

    /// The events in the denominator, per unit.
    var denominators: Sample {
        let moments = Moments(self)
        return Sample(count: moments.count, value: moments.meanY, variance: moments.varianceY)
    }
}
