internal import BanderaPlatform
package import BanderaTLS
internal import BanderaTransport
package import NIOCore
internal import NIOPosix

/// Serves HTTP/1.1 and HTTP/2 on the event loops that serve the binary protocol, too.
package final class GatewayServer: Sendable {
    /// The port that is listened on; the system's choice when 0 was asked for.
    package let port: Int
    /// The IP address that is listened on.
    package let ipAddress: String
    private let listener: any Channel
    private let loops: [NIOLoopBound<GatewayLoop>]

    private init(listener: any Channel, port: Int, loops: [NIOLoopBound<GatewayLoop>]) {
        self.listener = listener
        self.port = port
        self.ipAddress = listener.localAddress?.ipAddress ?? ""
        self.loops = loops
    }

    /// Listens on `host` and `port` with the loops of `group`.
    ///
    /// - Parameters:
    ///   - tls: `nil` serves without TLS, for a proxy.
    ///   - service: called once on each loop, before the first connection is accepted.
    package static func bind(
        host: String,
        port: Int,
        tls: (any TLSContextSource)?,
        proxy: ReverseProxy = ReverseProxy(),
        group: any EventLoopGroup,
        service: @escaping @Sendable (any EventLoop) -> any GatewayService
    ) async throws -> GatewayServer {
        // A smaller share of the files than the client port has, so that the standbys of both leave some.
        let admission = Admission(
            connectionsMax: GatewayLimits.connectionsMax,
            filesMax: sysconf(Int32(_SC_OPEN_MAX)),
            standbyEighths: 3
        )
        var loops: [NIOLoopBound<GatewayLoop>] = []
        for eventLoop in group.makeIterator() {
            loops.append(
                try await eventLoop.submit {
                    NIOLoopBound(
                        GatewayLoop(
                            eventLoop: eventLoop,
                            service: service(eventLoop),
                            proxy: proxy,
                            admission: admission
                        ),
                        eventLoop: eventLoop
                    )
                }.get()
            )
        }
        let all = loops
        let listener = try await ServerBootstrap(group: group)
            .serverChannelOption(.backlog, value: 1_024)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelOption(.maxMessagesPerRead, value: 64)
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            .childChannelOption(
                .writeBufferWaterMark,
                value: .init(
                    low: GatewayLimits.outboundBytesMax / 2,
                    high: GatewayLimits.outboundBytesMax
                )
            )
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    guard let loop = all.first(where: { $0.eventLoop === channel.eventLoop }) else {
                        preconditionFailure("a connection on a loop of another group")
                    }
                    try loop.value.accept(channel, tls: tls?.current)
                }
            }
            .bind(host: host, port: port).get()
        return GatewayServer(
            listener: listener,
            port: listener.localAddress?.port ?? port,
            loops: loops
        )
    }

    /// Takes no more connections, lets open requests end, and closes what is left after `grace`.
    package func shutdown(grace: TimeAmount) async {
        // A listener that is closed already is what is wanted.
        try? await self.listener.close().get()
        let drained = self.loops.map { loop in
            loop.eventLoop.flatSubmit { loop.value.drain(grace: grace) }
        }
        for future in drained { try? await future.get() }
    }
}
