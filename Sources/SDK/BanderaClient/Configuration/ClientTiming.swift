/// The timeouts, intervals and delays of a client.
public struct ClientTiming: Hashable, Sendable {
    /// The timeout for establishing a connection, including the TLS handshake.
    public var connectTimeout = Duration.seconds(3)
    /// The time to wait for a connection to one node before trying the next node in parallel.
    public var raceDelay = Duration.milliseconds(250)
    /// The timeout for a request to a node.
    public var callTimeout = Duration.seconds(5)
    /// The idle time after which the client sends a keep-alive ping.
    public var keepAliveInterval = Duration.seconds(3)
    /// The time to wait for a response to a keep-alive ping before failing over to another node.
    public var keepAliveTimeout = Duration.seconds(2)
    /// The initial backoff for a failed endpoint, which doubles with each consecutive failure.
    public var backoffMin = Duration.milliseconds(50)
    /// The maximum backoff for a failed endpoint.
    public var backoffMax = Duration.seconds(5)
    /// The interval between probes of the home region or a nearer node while the client is connected elsewhere.
    public var homeProbeInterval = Duration.seconds(1)
    /// The time that the home region must stay healthy before the client returns to it.
    public var homeStableFor = Duration.seconds(5)
    /// The least time after connecting before the client opens a standby connection; `nil` for none.
    ///
    /// With one, the loss of a node costs no handshake. A node closes standbys before it runs out of connections.
    public var standbyAfter: Duration? = .seconds(20)
    /// The time without a connection after which evaluations report the reason `STALE`.
    public var staleAfter = Duration.seconds(15)
    /// The time that an acknowledgement is delayed so that it can cover several revisions.
    ///
    /// The client acknowledges rollbacks immediately, and other rule changes at most once a second.
    public var acknowledgementDelay = Duration.milliseconds(20)
    /// The delay between a change and the write of the last-known-good file.
    ///
    /// The write includes any further changes that arrive during the delay.
    public var saveDelay = Duration.seconds(1)

    /// Creates the default timing.
    public init() {}

    func validate() throws(BanderaError) {
        let positive: [(String, Duration)] = [
            ("connectTimeout", self.connectTimeout), ("callTimeout", self.callTimeout),
            ("backoffMin", self.backoffMin), ("homeProbeInterval", self.homeProbeInterval),
            ("keepAliveInterval", self.keepAliveInterval),
            ("keepAliveTimeout", self.keepAliveTimeout),
        ]
        for (name, duration) in positive where duration.wholeMilliseconds < 1 {
            throw BanderaError(
                .invalidConfiguration,
                "timing.\(name) must be at least one millisecond"
            )
        }
        let others: [(String, Duration)] = [
            ("raceDelay", self.raceDelay), ("homeStableFor", self.homeStableFor),
            ("staleAfter", self.staleAfter), ("saveDelay", self.saveDelay),
            ("acknowledgementDelay", self.acknowledgementDelay),
            ("standbyAfter", self.standbyAfter ?? .zero),
        ]
        for (name, duration) in others where duration < .zero {
            throw BanderaError(.invalidConfiguration, "timing.\(name) must not be negative")
        }
        guard self.backoffMax >= self.backoffMin else {
            throw BanderaError(
                .invalidConfiguration,
                "timing.backoffMax must not be shorter than backoffMin"
            )
        }
    }
}

extension Duration {
    /// Whole milliseconds, rounded down, never negative.
    package var wholeMilliseconds: Int64 {
        let (seconds, attoseconds) = self.components
        guard seconds >= 0, seconds < Int64.max / 2_000 else { return seconds < 0 ? 0 : .max / 4 }
        return max(0, seconds * 1_000 + attoseconds / 1_000_000_000_000_000)
    }
}
