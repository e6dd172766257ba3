package import NIOCore
internal import NIOPosix

/// An address of this machine that no connection can be opened to.
package struct Obstruction: Sendable {
    /// What happens to whoever dials it.
    package enum Kind: Sendable {
        /// Nobody listens: the dial fails at once.
        case refuses
        /// The kernel drops the packets that ask for a connection: the dial gets no answer.
        case silent
    }

    package let address: SocketAddress
    private let channels: [any Channel]

    /// Takes a port, the system's choice when it is 0.
    package static func open(
        _ kind: Kind,
        host: String = "127.0.0.1",
        port: Int = 0
    ) async throws -> Obstruction {
        let group = MultiThreadedEventLoopGroup.singleton
        // Accepts nothing. Once one connection waits to be accepted, the queue of length 0 is full.
        let listener = try await ServerBootstrap(group: group)
            .serverChannelOption(.backlog, value: 0)
            .serverChannelOption(.autoRead, value: false)
            .bind(host: host, port: port).get()
        guard let address = listener.localAddress else { throw ChannelError.unknownLocalAddress }
        switch kind {
        case .refuses:
            try await listener.close().get()
            return Obstruction(address: address, channels: [])
        case .silent:
            let first = try await ClientBootstrap(group: group).connect(to: address).get()
            return Obstruction(address: address, channels: [first, listener])
        }
    }

    /// Gives the port back.
    package func close() async throws {
        for channel in self.channels { try await channel.close().get() }
    }
}
