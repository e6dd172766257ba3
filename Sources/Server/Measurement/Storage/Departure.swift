internal import Synchronization

/// Stops a node's intake of raw events before its removal; all times are uptimes.
package final class Departure: Sendable {
    /// Delays the handover until it is released with its report, whose rows the keeper then has.
    package final class Admission: Sendable {
        private let departure: Departure

        fileprivate init(_ departure: Departure) { self.departure = departure }

        deinit { self.departure.state.withLock { $0.admitted -= 1 } }
    }

    /// How long a node goes on with a handover that nobody asks about.
    private static let leaveTime = Duration.seconds(20)
    /// The time for earlier evaluations to reach the disk; they need no admission.
    private static let settleTime = Duration.seconds(1)

    private let state = Mutex((leaving: Duration.zero..<Duration.zero, admitted: 0))

    package init() {}

    /// Whether accepted reports wait for their commit.
    var hasReports: Bool { self.state.withLock { $0.admitted > 0 } }

    /// Accepts a report with raw events; `nil` while the node is being removed.
    package func admit(at now: Duration) -> Admission? {
        self.state.withLock {
            // The handover may have begun since the caller read the time.
            guard now >= $0.leaving.upperBound else { return nil }
            $0.admitted += 1
            return Admission(self)
        }
    }

    /// Starts or prolongs the handover.
    package func begin(at now: Duration) {
        self.state.withLock {
            $0.leaving =
                ($0.leaving.contains(now) ? $0.leaving.lowerBound : now)..<now + Self.leaveTime
        }
    }

    func isUnderWay(at now: Duration) -> Bool { self.state.withLock { $0.leaving.contains(now) } }

    /// Whether the node is being removed, and the keeper has the rows of all earlier reports.
    package func hasSettled(at now: Duration) -> Bool {
        self.state.withLock {
            $0.admitted == 0 && $0.leaving.contains(now)
                && now - $0.leaving.lowerBound >= Self.settleTime
        }
    }
}
