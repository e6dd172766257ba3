internal import BanderaClient
package import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import Flags
internal import NIOCore

/// The messages of one watch as the node sends them: snapshot, changes, bookmarks, resyncs.
///
/// For one consumer. What it has taken is acknowledged whenever it has caught up, and the node sends
/// no more than a window ahead of it. Forgetting the stream cancels the watch.
package struct WatchStream: AsyncSequence, Sendable {
    /// What the node sends.
    package typealias Element = WatchMessage
    /// Always a ``BanderaError``.
    package typealias Failure = any Error

    private let events: AsyncThrowingStream<WatchMessage, any Error>
    private let flow: WatchFlow

    /// Opens a watch and waits for its first event, which a node sends at once.
    ///
    /// - Throws: the `Status` with which the watch ended before.
    static func open(
        on connection: TransportConnection,
        request: WatchRequest,
        within milliseconds: Int64
    ) async throws -> WatchStream {
        let (events, continuation) = AsyncThrowingStream<WatchMessage, any Error>.makeStream()
        let flow = WatchFlow(connection: connection)
        let body = request.encode()
        continuation.onTermination = { _ in flow.cancel() }
        let begun = connection.eventLoop.flatSubmit { flow.open(body: body, into: continuation) }
        do {
            try await begun.get(
                within: .milliseconds(milliseconds),
                otherwise: Status(
                    code: .deadlineExceeded,
                    message: "the node did not begin the watch within \(milliseconds) ms"
                )
            )
        } catch {
            flow.cancel()
            throw error
        }
        return WatchStream(events: events, flow: flow)
    }

    /// Ends the watch; its consumer gets the events that have arrived, then an error.
    func cancel() { self.flow.cancel() }

    /// Starts taking events.
    package func makeAsyncIterator() -> AsyncIterator {
        AsyncIterator(events: self.events.makeAsyncIterator(), flow: self.flow)
    }

    /// The consumer's place.
    package struct AsyncIterator: AsyncIteratorProtocol {
        private var events: AsyncThrowingStream<WatchMessage, any Error>.AsyncIterator
        private let flow: WatchFlow
        private var uncredited: UInt32 = 0

        fileprivate init(
            events: AsyncThrowingStream<WatchMessage, any Error>.AsyncIterator,
            flow: WatchFlow
        ) {
            self.events = events
            self.flow = flow
        }

        /// The next event; throws ``BanderaError`` when the watch ends.
        package mutating func next() async throws -> WatchMessage? {
            try await self.next(isolation: #isolation)
        }

        /// The next event; throws ``BanderaError`` when the watch ends.
        package mutating func next(
            isolation actor: isolated (any Actor)?
        ) async throws -> WatchMessage? {
            guard let event = try await self.events.next(isolation: actor) else { return nil }
            self.uncredited += 1
            if self.uncredited == ClientLimits.watchCreditPortion {
                self.flow.grant(self.uncredited)
                self.uncredited = 0
            }
            self.flow.taken(event)
            return event
        }
    }
}

/// The event-loop side of a watch: its call, its credit, its acknowledgements.
private final class WatchFlow: Sendable {
    private struct State {
        var call: ClientCall?
        var reached = Revision.zero
        var acknowledged = Revision.zero
        var isAcknowledging = false
    }

    private let connection: TransportConnection
    private let state: NIOLoopBoundBox<State>

    init(connection: TransportConnection) {
        self.connection = connection
        self.state = .makeBoxSendingValue(State(), eventLoop: connection.eventLoop)
    }

    /// Succeeds with the first event; fails with the `Status` of a call that ends without one.
    ///
    /// On the event loop.
    func open(
        body: [UInt8],
        into continuation: AsyncThrowingStream<WatchMessage, any Error>.Continuation
    ) -> EventLoopFuture<Void> {
        let begun = self.connection.eventLoop.makePromise(of: Void.self)
        let events = ClientCallEvents(
            message: { call, message in
                begun.succeed()
                do throws(WireError) {
                    continuation.yield(
                        try WatchMessage.decode(received: Array(message.readableBytesView))
                    )
                } catch {
                    let reason = BanderaError(.protocolViolation, "watch: \(error.message)")
                    continuation.finish(throwing: reason)
                    call.cancel()
                }
            },
            ended: { _, status, _ in
                begun.fail(status)
                var reason = BanderaError(BanderaError.Code(status), "\(status)")
                reason.status = status
                continuation.finish(throwing: status.code == .ok ? nil : reason)
            }
        )
        self.state.value.call = self.connection.openStream(
            ClientMethod.watch.rawValue,
            body: body,
            credit: ClientLimits.watchCredit,
            events: events
        )
        return begun.futureResult
    }

    func cancel() {
        self.connection.eventLoop.execute {
            self.state.value.call?.cancel()
            self.state.value.call = nil
        }
    }

    func grant(_ messages: UInt32) {
        self.connection.eventLoop.execute { self.state.value.call?.grantCredit(messages) }
    }

    func taken(_ message: WatchMessage) {
        guard let reached = message.event.reached else { return }
        self.connection.eventLoop.execute { self.acknowledge(reached) }
    }

    /// One acknowledgement per turn of the loop, for the last of what was taken by then.
    private func acknowledge(_ revision: Revision) {
        // Revisions go back only when the watch starts anew, on a cluster that was restored.
        if revision < self.state.value.reached { self.state.value.acknowledged = .zero }
        self.state.value.reached = revision
        guard !self.state.value.isAcknowledging else { return }
        self.state.value.isAcknowledging = true
        self.connection.eventLoop.scheduleTask(in: .milliseconds(1)) {
            let reached = self.state.value.reached
            self.state.value.isAcknowledging = false
            guard reached > self.state.value.acknowledged else { return }
            let message = WatchAcknowledgement(revision: reached).encode()
            if self.state.value.call?.send(message) == true {
                self.state.value.acknowledged = reached
            }
        }
    }
}
