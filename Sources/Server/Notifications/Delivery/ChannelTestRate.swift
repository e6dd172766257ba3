internal import BanderaWire
internal import Flags
internal import Synchronization

/// Limits the test messages that each organization sends from one node.
final class ChannelTestRate: Sendable {
    private static let windowMilliseconds: Int64 = 60_000
    private let windows = Mutex<[String: (end: Int64, count: Int)]>([:])

    /// Counts a test, or refuses it at the limit.
    func admit(_ organization: String, now: Timestamp) throws(Status) {
        let time = now.milliseconds
        let window = self.windows.withLock { windows in
            if windows[organization]?.end ?? 0 <= time {
                windows = windows.filter { $0.value.end > time }
            }
            var window = windows[organization] ?? (end: time + Self.windowMilliseconds, count: 0)
            window.count += 1
            windows[organization] = window
            return window
        }
        guard window.count > NotificationLimits.tenantTestsMax else { return }
        let rest = window.end - time
        throw Status(
            code: .resourceExhausted,
            message: .tooManyChannelTests(NotificationLimits.tenantTestsMax, rest / 1_000 + 1),
            detail: ErrorDetail(
                reason: .overloaded,
                retryAfterMilliseconds: UInt32(clamping: rest)
            )
        )
    }
}
