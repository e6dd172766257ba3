internal import BanderaTLS
internal import NIOCore
internal import NIOPosix

/// Opens TLS connections to the web port of a node, on one event loop.
struct WebDialer: Sendable {
    private let port: Int
    private let tls: TLSContext
    private let buffers: NIOLoopBound<TLSLoopBuffers>

    init(port: Int, authority: String, alpn: String, on eventLoop: any EventLoop) async throws {
        self.port = port
        self.tls = try TLSContext.make(
            TLSConfiguration(
                role: .client,
                alpn: alpn,
                certificate: nil,
                key: nil,
                authority: .file(authority),
                peers: .anyNodeOfAuthority
            )
        )
        self.buffers = try await eventLoop.submit {
            NIOLoopBound(TLSLoopBuffers(), eventLoop: eventLoop)
        }.get()
    }

    /// Connects, with a handler that MUST wait for `TLSHandshakeCompleted` before it writes.
    func dial(
        _ handler: @escaping @Sendable () -> any ChannelHandler
    ) -> EventLoopFuture<any Channel> {
        ClientBootstrap(group: self.buffers.eventLoop).channelInitializer { channel in
            channel.eventLoop.makeCompletedFuture {
                let pipeline = channel.pipeline.syncOperations
                try pipeline.addHandler(TLSHandler(context: self.tls, buffers: self.buffers.value))
                try pipeline.addHandler(handler())
            }
        }.connect(host: "127.0.0.1", port: self.port)
    }
}
