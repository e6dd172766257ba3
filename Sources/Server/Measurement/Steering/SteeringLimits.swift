/// Intervals and limits of the steering worker.
package enum SteeringLimits {
    /// The time between two checks of all guardrails.
    static let interval = Duration.milliseconds(250)
    /// The time before the leader repeats a command that had no effect.
    static let retryDelay = Duration.seconds(1)
    /// The longest time for which a new leader ends no guarded step.
    static let catchUpMilliseconds: Int64 = 30_000
    /// Prometheus queries of one organization that run at the same time.
    static let queriesMax = 8
    package static let queryTimeoutMilliseconds = 4_000
}
