public import Flags

/// A provider event, as defined by OpenFeature (specification, section 5).
///
/// Unlike ``ProviderEvent``, this type also covers changes of the client's context. Later releases
/// may add kinds.
public struct OpenFeatureEvent: Hashable, Sendable, CustomStringConvertible {
    /// The type of an OpenFeature event.
    public struct Kind: Hashable, Sendable, CustomStringConvertible {
        /// The name, such as `PROVIDER_READY`.
        public let rawValue: String

        /// The client is ready to evaluate flags, or has recovered after ``stale`` or an error.
        public static let ready = Kind(rawValue: "PROVIDER_READY")
        /// The flags in ``OpenFeatureEvent/flagsChanged`` may now evaluate to different values.
        public static let configurationChanged = Kind(rawValue: "PROVIDER_CONFIGURATION_CHANGED")
        /// No node was reached for longer than ``ClientTiming/staleAfter``.
        public static let stale = Kind(rawValue: "PROVIDER_STALE")
        /// An error occurred that needs your attention.
        public static let error = Kind(rawValue: "PROVIDER_ERROR")
        /// The client is switching to another context.
        ///
        /// Until ``contextChanged``, evaluations may return cached values or the previous context's
        /// values.
        public static let reconciling = Kind(rawValue: "PROVIDER_RECONCILING")
        /// The values of the new context are in use.
        public static let contextChanged = Kind(rawValue: "PROVIDER_CONTEXT_CHANGED")

        /// The name.
        public var description: String { self.rawValue }
    }

    /// The type of the event.
    public let kind: Kind
    /// The flags affected by ``Kind/configurationChanged``.
    ///
    /// An empty array means that any flag may have changed.
    public let flagsChanged: [FlagKey]
    /// The error of a ``Kind/error`` event.
    public let error: BanderaError?

    /// Creates an event.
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

    /// The event's kind, with its error or changed flags.
    public var description: String {
        if let error = self.error { return "\(self.kind): \(error)" }
        guard self.kind == .configurationChanged else { return self.kind.description }
        let flags = self.flagsChanged.map(\.rawValue).joined(separator: ", ")
        return "\(self.kind): \(flags.isEmpty ? "any flag" : flags)"
    }
}

/// An asynchronous sequence of a client's OpenFeature events, starting with the current state.
public struct OpenFeatureEvents: AsyncSequence, Sendable {
    /// The type of the events.
    public typealias Element = OpenFeatureEvent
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
    /// The OpenFeature events, starting with the current state.
    public var openFeatureEvents: OpenFeatureEvents {
        OpenFeatureEvents(changes: self.changes) { self.currentFreshness }
    }

    /// The OpenFeature events, except for context changes.
    ///
    /// To receive context changes too, use ``openFeatureEvents``.
    public var events: ProviderEvents {
        ProviderEvents(changes: self.changes) { self.currentFreshness }
    }
}
