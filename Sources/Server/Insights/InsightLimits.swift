/// The limits of reports.
enum InsightLimits {
    /// The edits of a flag that are searched for the last one that changed its value.
    static let staleEditsMax = 100
    /// Flags whose metrics are in one answer: each takes some microseconds to add up.
    static let metricsPerAnswerMax = 500
    /// Rows of usage that one answer adds up: five years of a full page with two variations.
    static let metricsRowsMax = 2_000_000

}
