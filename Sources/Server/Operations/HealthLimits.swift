/// The limits of health checks.
package enum HealthLimits {
    /// The relays that one check names.
    static let relayProblemsMax = 5
    /// The smallest clock difference in milliseconds that a health check warns about.
    static let clockDifferenceMin: Int64 = 3_000
    /// How many days before its end a node's certificate is first warned about.
    package static let certificateNoticeDays: Int64 = 30
}
