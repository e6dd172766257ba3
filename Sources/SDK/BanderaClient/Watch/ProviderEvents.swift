public import Flags

/// A provider event, as defined by OpenFeature (specification, section 5).
public enum ProviderEvent: Hashable, Sendable {
    /// The client is ready to evaluate flags, or has recovered after ``stale`` or an error.
    case ready
    /// These flags may now evaluate to different values.
    ///
    /// An empty array means that any flag may have changed.
    case configurationChanged([FlagKey])
    /// No node was reached for longer than ``ClientTiming/staleAfter``.
    ///
    /// Evaluations continue with the current ruleset.
    case stale
    /// An error occurred that needs your attention, such as rejected credentials.
    ///
    /// The client keeps retrying.
    case error(BanderaError)
}

/// An asynchronous sequence of a client's provider events, starting with the current state.
///
/// The sequence translates ``BanderaClient/changes`` to OpenFeature events. Each consumer has its
/// own bounded buffer. If the buffer overflows, ``ProviderEvent/configurationChanged(_:)`` with an
/// empty array replaces the discarded events.
public struct ProviderEvents: AsyncSequence, Sendable {
    /// The type of the events.
    public typealias Element = ProviderEvent
    /// The sequence never fails.
    public typealias Failure = Never

    private let changes: FlagEvents
    private let freshness: @Sendable () -> Freshness?

    init(changes: FlagEvents, freshness: @escaping @Sendable () -> Freshness?) {
        self.changes = changes
        self.freshness = freshness
    }

    /// Creates an iterator that subscribes to events.
    public func makeAsyncIterator() -> AsyncIterator {
        // Listens first and looks then: what happens in between is told twice rather than never.
        let events = self.changes.makeAsyncIterator()
        return AsyncIterator(events: events, translation: ProviderTranslation(self.freshness()))
    }

    /// An iterator over the events.
    public struct AsyncIterator: AsyncIteratorProtocol {
        private var events: FlagEvents.AsyncIterator
        private var translation: ProviderTranslation

        fileprivate init(events: FlagEvents.AsyncIterator, translation: ProviderTranslation) {
            self.events = events
            self.translation = translation
        }

        /// The next event; `nil` once the client has shut down or the task is cancelled.
        public mutating func next() async -> ProviderEvent? {
            await self.next(isolation: #isolation)
        }

        /// The next event; `nil` once the client has shut down or the task is cancelled.
        public mutating func next(
            isolation actor: isolated (any Actor)?
        ) async -> ProviderEvent? {
            if let first = self.translation.first() { return first }
            while let event = await self.events.next(isolation: actor) {
                if let translated = self.translation.translate(event) { return translated }
            }
            return nil
        }
    }
}

/// Turns a client's events into those of OpenFeature.
package struct ProviderTranslation: Sendable {
    private enum State {
        case notReady
        case ready
        case stale
    }

    private var state: State
    /// Whether an error was told since the provider was last said to be ready.
    private var hasFailed = false
    private var isFirstTold = false

    /// Begins in the state that `freshness` says.
    package init(_ freshness: Freshness?) {
        switch freshness {
        case nil: self.state = .notReady
        case .live, .cached: self.state = .ready
        case .stale: self.state = .stale
        }
    }

    /// The state that there was at the beginning, the first time that this is asked.
    package mutating func first() -> ProviderEvent? {
        guard !self.isFirstTold else { return nil }
        self.isFirstTold = true
        switch self.state {
        case .notReady: return nil
        case .ready: return .ready
        case .stale: return .stale
        }
    }

    /// What `event` is by the names of OpenFeature; `nil` when it is nothing of theirs.
    package mutating func translate(_ event: FlagEvent) -> ProviderEvent? {
        switch event {
        case .ready(let freshness):
            guard self.state != .ready || self.hasFailed, freshness != .stale else { return nil }
            self.state = .ready
            self.hasFailed = false
            return .ready
        case .stale:
            guard self.state != .stale else { return nil }
            self.state = .stale
            return .stale
        // Told ahead of time: the provider works.
        case .failed(let error):
            guard error.code != .expiring else { return nil }
            self.hasFailed = true
            return .error(error)
        case .replaced, .dropped:
            // A first ruleset is told of by `ready`.
            return self.state == .notReady ? nil : .configurationChanged([])
        case .changed(let change):
            // What refers to a segment is not known here: any flag may.
            return .configurationChanged(change.flag.map { [$0.key] } ?? [])
        case .valuesChanged(let keys): return .configurationChanged(keys)
        case .connected, .disconnected: return nil
        }
    }
}
