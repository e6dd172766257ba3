/// The limits and intervals of measuring the uptime; times are in milliseconds.
package enum UptimeLimits {
    static let day: Int64 = 86_400_000
    /// The days before today that the usual period covers, and that are kept of regions and leaders.
    package static let recentDays: Int64 = 30
    /// The days that are kept of the cluster: reports go back a year.
    static let keptDays: Int64 = 400
    static let regionsMax = 32
    static let leadersMax = 100
    /// A silence up to this long is no outage, unless an election follows.
    static let silenceMax: Int64 = 2_000
    /// The time that a leader waits after an outage, until the other nodes have said when it began.
    static let settling: Int64 = 1_000
    /// The time that a leader waits before it writes a change of a region, or repeats a write.
    static let writeDelay: Int64 = 10_000
    /// The time between writes while nothing happens, which bounds the error after a restore.
    static let checkpoint: Int64 = 3_600_000
}
