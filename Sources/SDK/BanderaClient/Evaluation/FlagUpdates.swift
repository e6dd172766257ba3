public import Flags

/// An asynchronous sequence of one flag's values for one context.
///
/// The sequence yields the current value first, then a new value each time it changes. It ends when
/// the client shuts down.
public struct FlagUpdates<FlagValue: FlagRepresentable>: AsyncSequence, Sendable {
    /// The type of the flag's values.
    public typealias Element = FlagValue
    /// The sequence never fails.
    public typealias Failure = Never

    private let changes: FlagEvents
    private let value: @Sendable () -> FlagValue

    init(changes: FlagEvents, value: @escaping @Sendable () -> FlagValue) {
        self.changes = changes
        self.value = value
    }

    /// Creates an iterator that subscribes to changes.
    public func makeAsyncIterator() -> AsyncIterator {
        // Listens first and looks then: nothing that happens in between is missed.
        AsyncIterator(events: self.changes.makeAsyncIterator(), value: self.value)
    }

    /// An iterator over the flag's values.
    public struct AsyncIterator: AsyncIteratorProtocol {
        fileprivate var events: FlagEvents.AsyncIterator
        fileprivate let value: @Sendable () -> FlagValue
        private var last: Value?

        fileprivate init(
            events: FlagEvents.AsyncIterator,
            value: @escaping @Sendable () -> FlagValue
        ) {
            self.events = events
            self.value = value
        }

        /// The next value; `nil` once the client has shut down or the task is cancelled.
        public mutating func next() async -> FlagValue? {
            await self.next(isolation: #isolation)
        }

        /// The next value; `nil` once the client has shut down or the task is cancelled.
        public mutating func next(isolation actor: isolated (any Actor)?) async -> FlagValue? {
            repeat {
                let value = self.value()
                let flagValue = value.flagValue
                guard flagValue == self.last else {
                    self.last = flagValue
                    return value
                }
            } while await self.events.next(isolation: actor) != nil
            return nil
        }
    }
}

extension FlagEvaluating {
    /// Returns a sequence of a flag's current and future values for `context`.
    ///
    /// ```swift
    /// for await limit in client.updates(of: .requestsPerMinute, for: user) { limiter.limit = limit }
    /// ```
    ///
    /// The values are not counted as evaluations, and hooks do not run.
    public func updates<FlagValue>(
        of key: TypedFlagKey<FlagValue>,
        for context: EvaluationContext = .unsaid
    ) -> FlagUpdates<FlagValue> {
        let whole = context.whole(over: self.contextDefaults)
        return FlagUpdates(changes: self.changes) {
            self.preview(key.key, context: whole).details(of: key.key, default: key.defaultValue)
                .value
        }
    }
}
