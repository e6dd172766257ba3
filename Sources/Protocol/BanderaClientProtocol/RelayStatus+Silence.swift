package import Flags

extension RelayStatus {
    /// The whole seconds since the relay's last report.
    package func silentSeconds(at now: Timestamp) -> Int {
        Int(max(0, now.milliseconds - self.seenAt.milliseconds) / 1_000)
    }
}
