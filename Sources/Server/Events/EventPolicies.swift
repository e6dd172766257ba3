internal import BanderaClientProtocol
package import FlagStore
package import Flags

/// The settings and erasures of all environments at one revision.
package struct EventPolicies: Sendable {
    package private(set) var streams: [UInt64: KeptStream] = [:]
    /// By stream, oldest first.
    private(set) var erasures: [UInt64: [Erasure]] = [:]
    package private(set) var revision = Revision.zero
    /// The revisions of the erasures, by which unchanged ones are recognized.
    private var known: [String: [Revision]] = [:]

    package init() {}

    package init(_ store: FlagStore) { self.update(from: store) }

    /// Follows a later state.
    package mutating func update(from store: FlagStore) {
        guard store.applied > self.revision else { return }
        self.revision = store.applied
        self.streams = [:]
        for organization in store.organizations(withResources: EventKind.settings) {
            let streams = store.keptStreams(of: organization)
            for stream in streams { self.streams[stream.id] = stream }
            let resources = store.resources(EventKind.erasure, of: organization)
            let revisions = resources.map(\.revision)
            guard revisions != self.known[organization] ?? [] else { continue }
            self.known[organization] = revisions
            let all = resources.compactMap(Erasure.init).sorted { $0.revision < $1.revision }
            let byStream = Dictionary(grouping: all, by: \.stream)
            for stream in streams { self.erasures[stream.id] = byStream[stream.id] }
        }
        self.erasures = self.erasures.filter { self.streams[$0.key] != nil }
    }

    /// Whether the environment no longer keeps this stream; an earlier state cannot tell.
    func hasEnded(_ stream: UInt64, _ account: EventFile.Account) -> Bool {
        self.streams[stream] == nil && self.revision.rawValue >= account.revision
    }

    /// The erasures after a revision that one statement deletes, and the revision of the last of them.
    func erasures(of stream: UInt64, after done: Int64) -> (events: ErasedEvents, revision: Int64)?
    {
        guard let all = self.erasures[stream], all.last?.revision.rawValue ?? 0 > done else {
            return nil
        }
        let next = Self.statement(of: all.drop { $0.revision.rawValue <= done })
        return next.last.map { (ErasedEvents(next), Int64(clamping: $0.revision.rawValue)) }
    }

    /// The erased events that an engine may have, if it was seen without those up to a revision.
    ///
    /// The latest ones are always among them: a node that was down, or a backup, can bring them back for a moment.
    package func hidden(in stream: UInt64, after done: Int64) throws(EventError) -> ErasedEvents {
        let all = self.erasures[stream, default: []]
        let open = all.drop { $0.revision.rawValue <= done }
        guard open.reduce(0, { $0 + $1.size }) <= EventLimits.hiddenErasureBytesMax else {
            throw EventError("the engine has not finished more erasures than a query can hide")
        }
        return ErasedEvents(all.suffix(max(open.count, Self.statement(of: all.reversed()).count)))
    }

    private static func statement(of erasures: some Sequence<Erasure>) -> [Erasure] {
        var room = EventLimits.deletedErasureBytesMax
        return erasures.prefix { erasure in
            defer { room -= erasure.size }
            return room > 0
        }
    }
}
