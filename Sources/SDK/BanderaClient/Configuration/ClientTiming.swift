/// How long a client waits, and for what.
public struct ClientTiming: Hashable, Sendable {
    /// From the socket to a connection that can be used, TLS included.
    public var connectTimeout = Duration.seconds(3)
    /// How long a node may take before the next one is tried beside it.
    public var raceDelay = Duration.milliseconds(250)
    /// Unanswered calls to a node fail after this.
    public var callTimeout = Duration.seconds(5)
    /// Silence after which a node is asked for a sign of life.
    public var keepAliveInterval = Duration.seconds(3)
    /// Silence after that question after which the client goes to another node.
    public var keepAliveTimeout = Duration.seconds(2)
    /// How long an endpoint that failed once is left alone; doubles with each failure in a row.
    public var backoffMin = Duration.milliseconds(50)
    /// The longest time that an endpoint is left alone.
    public var backoffMax = Duration.seconds(5)
    /// How often a client that is away looks at the nodes of its home region.
    public var homeProbeInterval = Duration.seconds(1)
    /// How long home must have been healthy before the client goes back to it.
    public var homeStableFor = Duration.seconds(5)
    /// Without a connection for this long, evaluations are marked `STALE`.
    public var staleAfter = Duration.seconds(15)
    /// How long an acknowledgement waits for more revisions to share its message.
    ///
    /// Rollbacks are acknowledged at once, and other changes of rules at most once a second.
    public var acknowledgementDelay = Duration.milliseconds(20)
    /// How long after a change the last-known-good file is written; later changes share the write.
    public var saveDelay = Duration.seconds(1)

    /// The defaults.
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
