public import Flags

/// An event in ``BanderaClient/changes``.
public enum FlagEvent: Hashable, Sendable {
    /// A complete ruleset replaced the previous one, at startup or after a long disconnection.
    case replaced(Revision)
    /// A flag or a segment changed.
    case changed(Change)
    /// The values of these flags, sorted by key, changed for the client's context.
    ///
    /// Only a client with a ``ClientConfiguration/context`` emits this event.
    case valuesChanged([FlagKey])
    /// This many events were discarded before the next one, because the consumer was too slow.
    ///
    /// The client's ruleset is still complete.
    case dropped(Int)
    /// The client connected to this endpoint.
    case connected(Endpoint)
    /// The client is disconnected, and evaluations continue with the current ruleset.
    case disconnected
    /// A ruleset with this freshness is available.
    ///
    /// The client emits this event when it loads the file, receives flags from the cluster, or
    /// recovers.
    case ready(Freshness)
    /// The client has not reached an up-to-date node for longer than ``ClientTiming/staleAfter``.
    case stale
    /// An error occurred that needs your attention.
    case failed(BanderaError)
}
