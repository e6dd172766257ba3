internal import NIOCore
internal import NIOPosix

/// A port like that of a frozen process: connections open, and nothing is ever answered.
package struct MutePort: Sendable {
    package let port: Int
    private let listener: any Channel
    private let abandoned: EventLoopPromise<Void>

    /// Takes a port, the system's choice when it is 0.
    package static func open(_ port: Int = 0) async throws -> MutePort {
        let group = MultiThreadedEventLoopGroup.singleton
        let abandoned = group.any().makePromise(of: Void.self)
        let listener = try await ServerBootstrap(group: group)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .childChannelInitializer { channel in
                channel.closeFuture.whenComplete { _ in abandoned.succeed() }
                return channel.eventLoop.makeSucceededVoidFuture()
            }
            .bind(host: "127.0.0.1", port: port).get()
        return MutePort(
            port: listener.localAddress?.port ?? port,
            listener: listener,
            abandoned: abandoned
        )
    }

    /// Waits until somebody has connected and given up.
    package func isAbandoned() async throws { try await self.abandoned.futureResult.get() }

    /// Gives the port back.
    package func close() async throws {
        try await self.listener.close().get()
        self.abandoned.succeed()
    }
}
