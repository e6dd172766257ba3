internal import BanderaClient
internal import BanderaTransport
internal import NIOCore
internal import Synchronization

/// One connection to each endpoint that was asked for, dialled when needed and shared by calls.
final class ConnectionPool: Sendable {
    /// The end of a wait for a connection.
    struct Dial: Sendable {
        let endpoint: Endpoint
        let connection: Result<TransportConnection, any Error>
    }

    private struct State {
        var connections: [String: EventLoopFuture<TransportConnection>] = [:]
        var isClosed = false
    }

    private let dialer: Dialer
    private let group: any EventLoopGroup
    private let state = Mutex(State())

    init(dialer: Dialer, group: any EventLoopGroup) {
        self.dialer = dialer
        self.group = group
    }

    /// The open connection to `endpoint`, or a new one if it opens within `milliseconds`.
    func connection(
        to endpoint: Endpoint,
        within milliseconds: Int64
    ) async throws -> TransportConnection {
        let address = endpoint.address
        let (future, isNew) = try self.state.withLock { state in
            if state.isClosed { throw BanderaError(.shutDown, "the client was shut down") }
            if let known = state.connections[address] { return (known, false) }
            let dialled = self.dialer.dial(endpoint, on: self.group.next())
            state.connections[address] = dialled
            return (dialled, true)
        }
        if isNew {
            // Registered outside the lock: a callback may run at once, and takes the lock itself.
            future.whenFailure { _ in self.forget(address, future) }
            future.whenSuccess { connection in
                connection.closeFuture.whenComplete { _ in self.forget(address, future) }
                // No call after this one may use it; those in flight may still be answered.
                connection.goawayFuture.whenSuccess { _ in self.forget(address, future) }
            }
        }
        return try await future.get(
            within: .milliseconds(milliseconds),
            otherwise: TransportError(.connectFailed, "no connection in time")
        )
    }

    /// Dials `endpoints`, each a moment after the one before, and returns the first dial that ends.
    ///
    /// Returns all of them, as failed, if none ends in time. The others go on, for a later call.
    func race(_ endpoints: [Endpoint], within milliseconds: Int64) async -> [Dial] {
        guard endpoints.count > 1 else {
            return [await self.dial(endpoints[0], within: milliseconds)]
        }
        let end = Moment.now + milliseconds
        return await withTaskGroup(of: Dial?.self) { group in
            for (place, endpoint) in endpoints.enumerated() {
                let delay = min(Int64(place) * ClientLimits.headStartMilliseconds, milliseconds / 2)
                group.addTask {
                    if delay > 0, (try? await Task.sleep(for: .milliseconds(delay))) == nil {
                        return nil
                    }
                    return await self.dial(endpoint, within: max(1, end - .now))
                }
            }
            var late: [Dial] = []
            for await case let dial? in group {
                guard case .failure = dial.connection, Moment.now >= end else {
                    group.cancelAll()
                    return [dial]
                }
                late.append(dial)
            }
            return late
        }
    }

    private func dial(_ endpoint: Endpoint, within milliseconds: Int64) async -> Dial {
        do {
            let connection = try await self.connection(to: endpoint, within: milliseconds)
            return Dial(endpoint: endpoint, connection: .success(connection))
        } catch {
            return Dial(endpoint: endpoint, connection: .failure(error))
        }
    }

    /// Closes every connection; calls in flight end as unavailable.
    func close() {
        let all = self.state.withLock { state in
            state.isClosed = true
            defer { state.connections = [:] }
            return Array(state.connections.values)
        }
        for future in all { future.whenSuccess { $0.close() } }
    }

    private func forget(_ address: String, _ future: EventLoopFuture<TransportConnection>) {
        self.state.withLock { state in
            if state.connections[address] === future { state.connections[address] = nil }
        }
    }
}
