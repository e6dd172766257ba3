internal import Flags

extension FlagEvent: CustomStringConvertible {
    /// A short description of the event.
    public var description: String {
        switch self {
        case .replaced(let revision): "received all flags as of revision \(revision)"
        case .changed(let change): "\(change.item.words) (revision \(change.revision))"
        case .valuesChanged(let flags):
            "other values of \(flags.map(\.rawValue).joined(separator: ", "))"
        case .dropped(let count): "\(count) events were discarded: this consumer is too slow"
        case .connected(let endpoint): "connected to \(endpoint)"
        case .disconnected: "disconnected"
        case .ready(let freshness): "ready: the flags are \(freshness)"
        case .stale: "stale: no up-to-date node was reached for a while"
        case .failed(let error): "error: \(error)"
        }
    }
}

extension ProviderEvent: CustomStringConvertible {
    /// The event's OpenFeature name and its details.
    public var description: String { OpenFeatureEvent(of: self).description }
}

extension Change.Item {
    fileprivate var words: String {
        switch self {
        case .flag(let flag):
            flag.isArchived ? "flag \(flag.key) was archived" : "flag \(flag.key) changed"
        case .segment(let segment): "segment \(segment.key) changed"
        case .segmentRemoved(let key): "segment \(key) was removed"
        }
    }
}
