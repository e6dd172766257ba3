/// Why a drill has no report.
package struct DrillError: Error, Sendable, CustomStringConvertible {
    /// What is not as it must be before a drill; each with what to do.
    package let problems: [String]

    package init(_ problems: [String]) { self.problems = problems }

    package var description: String { self.problems.joined(separator: "; ") }
}
