internal import Flags
internal import Notifications
internal import Operations
internal import Raft

/// Decides when it is said that a certificate expires soon: 30, 7 and 1 days before, and after it has.
package struct ExpiryNotices: Sendable {
    private static let secondsPerDay: Int64 = 86_400
    private static let days: [Int64] = [HealthLimits.certificateNoticeDays, 7, 1, 0]

    /// When the certificate expires that the last notice was about.
    private var end: Int64?
    /// The fewest days of which it was said that no more are left.
    private var said: Int64 = .max

    package init() {}

    /// Whether a notice is due now; each is due once.
    ///
    /// Times are in seconds since 1970. A certificate that is made for a few days is renewed by a
    /// program: nothing is said of it before half of its time is over.
    package mutating func isDue(start: Int64, end: Int64, now: Int64) -> Bool {
        if self.end != end {
            self.end = end
            self.said = .max
        }
        guard let reached = Self.stage(start: start, end: end, now: now), reached < self.said else {
            return false
        }
        self.said = reached
        return true
    }

    /// The days of the latest notice that is due; `nil` before the first.
    static func stage(start: Int64, end: Int64, now: Int64) -> Int64? {
        let isYoung = now < end && now - start < (end - start) / 2
        return isYoung ? nil : self.days.last { end - now <= $0 * self.secondsPerDay }
    }
}

extension NodeCertificates {
    /// An incident for each certificate that expires soon.
    func expiring(on node: NodeID, now: Timestamp) -> [NodeIncident] {
        self.validities.compactMap { name, start, end in
            ExpiryNotices.stage(start: start, end: end, now: now.milliseconds / 1_000).map { days in
                NodeIncident(
                    kind: .certificateExpiring,
                    node: node.rawValue,
                    startedAt: now,
                    cause: days == 0 ? NodeIncident.expired : days == 1 ? "1_day" : "\(days)_days",
                    certificate: name,
                    expiresAt: Timestamp(milliseconds: end * 1_000)
                )
            }
        }
    }
}
