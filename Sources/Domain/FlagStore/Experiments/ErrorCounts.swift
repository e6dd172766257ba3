package import Flags

/// The two sides of an error rate.
package struct ErrorCounts: AdditiveArithmetic, Sendable {
    package var errors: Double
    package var evaluations: Double

    package static let zero = ErrorCounts()

    package init(errors: Double = 0, evaluations: Double = 0) {
        (self.errors, self.evaluations) = (errors, evaluations)
    }

    package init(_ counts: UsageCounts) {
        self.init(errors: Double(counts.errors), evaluations: Double(counts.evaluations))
    }

    package static func + (lhs: Self, rhs: Self) -> Self {
        Self(errors: lhs.errors + rhs.errors, evaluations: lhs.evaluations + rhs.evaluations)
    }

    package static func - (lhs: Self, rhs: Self) -> Self {
        Self(errors: lhs.errors - rhs.errors, evaluations: lhs.evaluations - rhs.evaluations)
    }
}

extension FlagStore {
    /// Adds a row to `usageLackingFields`: the total, less the rows that have a value for the field.
    mutating func countLackingFields(_ row: UsageRow) {
        guard let experiment = self.runningExperiment(of: row.flag, in: row.environment),
            experiment.isRelease, let audience = self.flag(row.environment, row.flag)?.flag.audience
        else { return }
        let fields: [(UsageDimension, [String])] = [
            (.plan, audience.plans), (.role, audience.roles), (.company, audience.companies),
            (.region, audience.regions),
        ]
        for (field, admitted) in fields where !admitted.isEmpty {
            if row.dimension == .total {
                self.usageLackingFields[experiment.id, default: [:]][field, default: .zero] +=
                    ErrorCounts(row.counts)
            } else if row.dimension == field, !row.value.isEmpty {
                self.usageLackingFields[experiment.id, default: [:]][field, default: .zero] -=
                    ErrorCounts(row.counts)
            }
        }
    }
}
