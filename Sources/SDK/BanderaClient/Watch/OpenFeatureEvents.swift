public import Flags

/// An event of a provider by the names of OpenFeature (specification, section 5).
///
/// Like ``ProviderEvent``, with the changes of a client's context. Later releases may add kinds.
public struct OpenFeatureEvent: Hashable, Sendable, CustomStringConvertible {
    /// What kind of event it is.
    public struct Kind: Hashable, Sendable, CustomStringConvertible {
        /// The name, such as `PROVIDER_READY`.
        public let rawValue: String

        /// Evaluations have something to evaluate with, or are up to date again after ``stale``.
        public static let ready = Kind(rawValue: "PROVIDER_READY")
        /// The flags in ``OpenFeatureEvent/flagsChanged`` may evaluate to something else than before.
        public static let configurationChanged = Kind(rawValue: "PROVIDER_CONFIGURATION_CHANGED")
        /// No node was reached for longer than ``ClientTiming/staleAfter``.
        public static let stale = Kind(rawValue: "PROVIDER_STALE")
        /// Something went wrong that does not mend itself.
        public static let error = Kind(rawValue: "PROVIDER_ERROR")
        /// The client changes its context: until ``contextChanged`` the values are those of before.
        public static let reconciling = Kind(rawValue: "PROVIDER_RECONCILING")
        /// The values of the new context are in use.
        public static let contextChanged = Kind(rawValue: "PROVIDER_CONTEXT_CHANGED")

        /// The name.
        public var description: String { self.rawValue }
    }

    /// What kind of event it is.
    public let kind: Kind
    /// Which flags ``Kind/configurationChanged`` is about; none means that any may have changed.
    public let flagsChanged: [FlagKey]
    /// What went wrong, for ``Kind/error``.
    public let error: BanderaError?

    /// An event.
    public init(_ kind: Kind, flagsChanged: [FlagKey] = [], error: BanderaError? = nil) {
        self.kind = kind
        self.flagsChanged = flagsChanged
        self.error = error
    }

    /// The same event, which says more.
    init(of event: ProviderEvent) {
        switch event {
        case .ready: self.init(.ready)
        case .configurationChanged(let flags): self.init(.configurationChanged, flagsChanged: flags)
        case .stale: self.init(.stale)
        case .error(let error): self.init(.error, error: error)
        }
    }

    /// The kind, and what it is about.
    public var description: String {
        if let error = self.error { return "\(self.kind): \(error)" }
        guard self.kind == .configurationChanged else { return self.kind.description }
        let flags = self.flagsChanged.map(\.rawValue).joined(separator: ", ")
        return "\(self.kind): \(flags.isEmpty ? "any flag" : flags)"
    }
}

/// The OpenFeature events of a client: first the state that there is, then what follows.
public struct OpenFeatureEvents: AsyncSequence, Sendable {
    /// What the sequence is made of.
    public typealias Element = OpenFeatureEvent
    /// The sequence never fails.
    public typealias Failure = Never

    private let changes: FlagEvents
    private let freshness: @Sendable () -> Freshness?

    init(changes: FlagEvents, freshness: @escaping @Sendable () -> Freshness?) {
        self.changes = changes
        self.freshness = freshness
    }

    /// Starts listening.
    public func makeAsyncIterator() -> AsyncIterator {
        // Listens first and looks then: what happens in between is told twice rather than never.
        let events = self.changes.makeAsyncIterator()
        return AsyncIterator(events: events, translation: ProviderTranslation(self.freshness()))
    }

    /// One consumer's place in the sequence.
    public struct AsyncIterator: AsyncIteratorProtocol {
        private let events: FlagEvents.AsyncIterator
        private var translation: ProviderTranslation
        private var isReconciling = false

        fileprivate init(events: FlagEvents.AsyncIterator, translation: ProviderTranslation) {
            self.events = events
            self.translation = translation
        }

        /// The next event; `nil` once the client has shut down or the task is cancelled.
        public mutating func next() async -> OpenFeatureEvent? {
            await self.next(isolation: #isolation)
        }

        /// The next event; `nil` once the client has shut down or the task is cancelled.
        public mutating func next(
            isolation actor: isolated (any Actor)?
        ) async -> OpenFeatureEvent? {
            if let first = self.translation.first() { return OpenFeatureEvent(of: first) }
            while let news = await self.events.subscription.next() {
                switch news {
                case .contextIsChanging:
                    self.isReconciling = true
                    return OpenFeatureEvent(.reconciling)
                case .contextChanged:
                    self.isReconciling = false
                    return OpenFeatureEvent(.contextChanged)
                case .event(let event):
                    guard let event = self.translation.translate(event) else { continue }
                    let told = OpenFeatureEvent(of: event)
                    // That the values are others is what the two above tell.
                    if self.isReconciling, told.kind != .error { continue }
                    return told
                }
            }
            return nil
        }
    }
}

extension FlagEvaluating {
    /// The events that OpenFeature names, from now on: first of all the state that there is.
    public var openFeatureEvents: OpenFeatureEvents {
        OpenFeatureEvents(changes: self.changes) { self.currentFreshness }
    }

    /// The events that OpenFeature names, but for those of a changing context: see ``openFeatureEvents``.
    public var events: ProviderEvents {
        ProviderEvents(changes: self.changes) { self.currentFreshness }
    }
}
