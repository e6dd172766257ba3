package import Flags

/// How long something is still valid, in words.
package enum RemainingTime {
    private static let day: Int64 = 86_400_000

    /// Such as `expired`, `in 5 hours` or `in 12 days`.
    package static func text(until end: Timestamp, now: Timestamp) -> String {
        let left = end.milliseconds(since: now)
        let hours = left / (Self.day / 24)
        let days = left / Self.day
        switch left {
        case ...0: return "expired"
        case ..<(Self.day / 24): return "in less than an hour"
        case ..<(2 * Self.day): return "in \(hours) hour\(hours == 1 ? "" : "s")"
        default: return "in \(days) days"
        }
    }
}
