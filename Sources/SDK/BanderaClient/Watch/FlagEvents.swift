internal import Synchronization

/// An asynchronous sequence of the client events that occur after iteration starts.
///
/// Each iterator has its own bounded buffer. If the consumer is too slow, ``FlagEvent/dropped(_:)``
/// replaces the oldest events. The sequence ends when the client shuts down.
public struct FlagEvents: AsyncSequence, Sendable {
    /// The type of the events.
    public typealias Element = FlagEvent
    /// The sequence never fails.
    public typealias Failure = Never

    private let broadcast: FlagEventBroadcast

    /// The events that `broadcast` hands out.
    package init(broadcast: FlagEventBroadcast) { self.broadcast = broadcast }

    /// Creates an iterator that subscribes to events.
    public func makeAsyncIterator() -> AsyncIterator {
        AsyncIterator(subscription: FlagEventSubscription(self.broadcast))
    }

    /// An iterator over the events.
    public struct AsyncIterator: AsyncIteratorProtocol {
        let subscription: FlagEventSubscription

        /// The next event; `nil` once the client has shut down or the task is cancelled.
        public mutating func next() async -> FlagEvent? {
            await self.next(isolation: #isolation)
        }

        /// The next event; `nil` once the client has shut down or the task is cancelled.
        public mutating func next(
            isolation actor: isolated (any Actor)?
        ) async -> FlagEvent? {
            while let news = await self.subscription.next() {
                if case .event(let event) = news { return event }
            }
            return nil
        }
    }
}

/// Hands events to every consumer that is listening.
package final class FlagEventBroadcast: Sendable {
    private struct State {
        var mailboxes: [UInt64: FlagEventMailbox] = [:]
        var nextID: UInt64 = 0
        var isFinished = false
    }

    private let state = Mutex(State())

    /// A broadcast that nobody listens to yet.
    package init() {}

    /// Adds a consumer; `nil` when there are too many or the client has shut down.
    func subscribe(_ mailbox: FlagEventMailbox) -> UInt64? {
        self.state.withLock { state in
            guard !state.isFinished, state.mailboxes.count < ClientLimits.changeConsumersMax else {
                return nil
            }
            state.nextID += 1
            state.mailboxes[state.nextID] = mailbox
            return state.nextID
        }
    }

    /// Whether the client has shut down.
    var isFinished: Bool { self.state.withLock { $0.isFinished } }

    func unsubscribe(_ id: UInt64) {
        self.state.withLock { state in _ = state.mailboxes.removeValue(forKey: id) }
    }

    /// Hands an event to every consumer; never waits for one.
    package func send(_ event: FlagEvent) { self.send(.event(event)) }

    /// Hands news to every consumer; never waits for one.
    package func send(_ news: ClientNews) {
        let mailboxes = self.state.withLock { state in Array(state.mailboxes.values) }
        for mailbox in mailboxes { mailbox.put(news) }
    }

    /// Ends every consumer's sequence.
    package func finish() {
        let mailboxes = self.state.withLock { state in
            state.isFinished = true
            defer { state.mailboxes = [:] }
            return Array(state.mailboxes.values)
        }
        for mailbox in mailboxes { mailbox.finish() }
    }
}

/// A consumer's membership: ends when the iterator is forgotten.
final class FlagEventSubscription: Sendable {
    private let broadcast: FlagEventBroadcast
    private let mailbox = FlagEventMailbox()
    private let id: UInt64?

    init(_ broadcast: FlagEventBroadcast) {
        self.broadcast = broadcast
        self.id = broadcast.subscribe(self.mailbox)
        guard self.id == nil else { return }
        if !broadcast.isFinished {
            let message =
                "more than \(ClientLimits.changeConsumersMax) loops listen for events of this client"
            self.mailbox.put(.event(.failed(BanderaError(.refused, message))))
        }
        self.mailbox.finish()
    }

    deinit {
        if let id = self.id { self.broadcast.unsubscribe(id) }
    }

    func next() async -> ClientNews? { await self.mailbox.take() }
}

/// One consumer's buffer, and the consumer when it waits.
final class FlagEventMailbox: Sendable {
    private struct State {
        var buffer = FlagEventBuffer()
        var waiting: CheckedContinuation<ClientNews?, Never>?
        var isFinished = false
    }

    private let state = Mutex(State())

    func put(_ event: ClientNews) {
        let waiting = self.state.withLock { state -> CheckedContinuation<ClientNews?, Never>? in
            guard let waiting = state.waiting else {
                state.buffer.append(event)
                return nil
            }
            state.waiting = nil
            return waiting
        }
        waiting?.resume(returning: event)
    }

    func finish() {
        let waiting = self.state.withLock { state in
            state.isFinished = true
            defer { state.waiting = nil }
            return state.waiting
        }
        waiting?.resume(returning: nil)
    }

    func take() async -> ClientNews? {
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let immediate = self.state.withLock { state -> ClientNews?? in
                    if let event = state.buffer.popFirst() { return .some(event) }
                    if state.isFinished { return .some(nil) }
                    precondition(state.waiting == nil, "one consumer, one waiter")
                    state.waiting = continuation
                    return nil
                }
                if let immediate { continuation.resume(returning: immediate) }
            }
        } onCancel: {
            self.finish()
        }
    }
}
