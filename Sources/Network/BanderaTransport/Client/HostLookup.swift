package import NIOCore
package import NIOPosix
internal import Synchronization

/// Looks up host names: several at the same time, each once, for all who dial it.
///
/// NIO's own resolver asks for one name after the other on each event loop, and forgets a lookup with
/// the dial that began it. A name server that is down would hold up every other name, and one that
/// answers late would never be heard.
package final class HostLookup: Sendable {
    private struct State {
        /// Who waits for the lookups that are under way.
        var waiting: [String: [EventLoopPromise<[SocketAddress]>]] = [:]
        var answers: [String: Answer] = [:]
    }

    private struct Answer {
        let addresses: [SocketAddress]
        let end: NIODeadline
    }

    /// Asks the system, on threads that last as long as the process.
    static let system = HostLookup(
        threads: NIOThreadPool(numberOfThreads: 4),
        ask: SystemHosts.addresses
    )

    /// Longer than a dial and the wait for the next one: that one finds a late answer.
    private static let answerLifetime = TimeAmount.seconds(10)

    private let threads: NIOThreadPool
    private let ask: @Sendable (String) throws -> [SocketAddress]
    private let state = Mutex(State())

    /// Has `ask` called on `threads`, which the first name starts; they MUST NOT be shut down before the last.
    package init(
        threads: NIOThreadPool,
        ask: @escaping @Sendable (String) throws -> [SocketAddress]
    ) {
        self.threads = threads
        self.ask = ask
    }

    /// The addresses of `host`, with port 0.
    package func addresses(
        of host: String,
        on eventLoop: any EventLoop
    ) -> EventLoopFuture<[SocketAddress]> {
        // An IP address needs no lookup, and must not wait behind one.
        if let address = try? SocketAddress(ipAddress: host, port: 0) {
            return eventLoop.makeSucceededFuture([address])
        }
        let promise = eventLoop.makePromise(of: [SocketAddress].self)
        let (answer, isFirst) = self.state.withLock { state -> (Answer?, Bool) in
            state.answers = state.answers.filter { $0.value.end > .now() }
            if let answer = state.answers[host] { return (answer, false) }
            state.waiting[host, default: []].append(promise)
            return (nil, state.waiting[host]?.count == 1)
        }
        if let answer { promise.succeed(answer.addresses) }
        if isFirst {
            self.threads.start()
            self.threads.submit { _ in self.look(up: host) }
        }
        return promise.futureResult
    }

    private func look(up host: String) {
        let result = Result { try self.ask(host) }
        let waiting = self.state.withLock { state in
            if case .success(let addresses) = result {
                let end = NIODeadline.now() + Self.answerLifetime
                state.answers[host] = Answer(addresses: addresses, end: end)
            }
            return state.waiting.removeValue(forKey: host) ?? []
        }
        for promise in waiting { promise.completeWith(result) }
    }
}

/// One dial's questions to a ``HostLookup``.
struct HostResolver: Resolver, Sendable {
    let lookup: HostLookup
    let eventLoop: any EventLoop

    func initiateAAAAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
        self.addresses(of: host, port: port, in: .inet6)
    }

    func initiateAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
        self.addresses(of: host, port: port, in: .inet)
    }

    /// The answer is kept for the next dial.
    func cancelQueries() {}

    private func addresses(
        of host: String,
        port: Int,
        in family: NIOBSDSocket.ProtocolFamily
    ) -> EventLoopFuture<[SocketAddress]> {
        self.lookup.addresses(of: host, on: self.eventLoop).map { addresses in
            addresses.filter { $0.protocol == family }.map { address in
                var address = address
                address.port = port
                return address
            }
        }
    }
}
