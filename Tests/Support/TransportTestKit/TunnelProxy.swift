internal import NIOCore
internal import NIOPosix
internal import Synchronization

/// An HTTP proxy that opens tunnels for who knows its password.
package final class TunnelProxy: Sendable {
    private let listener: any Channel
    private let asked: Asked

    private final class Asked: Sendable { let targets = Mutex([String]()) }

    /// Listens on a port of the system's choice; `authorization` is what a request must have in that header.
    package static func open(authorization: String) async throws -> TunnelProxy {
        let asked = Asked()
        let listener = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(
                        Entry(authorization: authorization) { target in
                            asked.targets.withLock { $0.append(target) }
                        }
                    )
                }
            }
            .bind(host: "127.0.0.1", port: 0).get()
        return TunnelProxy(listener: listener, asked: asked)
    }

    private init(listener: any Channel, asked: Asked) {
        self.listener = listener
        self.asked = asked
    }

    package var port: Int { self.listener.localAddress?.port ?? 0 }

    /// Where tunnels were asked to.
    package var targets: [String] { self.asked.targets.withLock { $0 } }

    package func close() async throws { try await self.listener.close().get() }

    /// Reads the request, then passes everything on.
    private final class Entry: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        typealias OutboundOut = ByteBuffer

        private let authorization: String
        private let note: (String) -> Void
        private var request = ByteBuffer()
        private var exit: (any Channel)?

        init(authorization: String, note: @escaping (String) -> Void) {
            self.authorization = authorization
            self.note = note
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            var bytes = self.unwrapInboundIn(data)
            if let exit = self.exit { return exit.writeAndFlush(bytes, promise: nil) }
            self.request.writeBuffer(&bytes)
            let text = String(buffer: self.request)
            guard text.hasSuffix("\r\n\r\n") else { return }
            let words = text.split(separator: " ")
            let target = String(words[1])
            self.note(target)
            guard words[0] == "CONNECT", text.contains(": \(self.authorization)\r\n"),
                let colon = target.lastIndex(of: ":"),
                let port = Int(target[target.index(after: colon)...])
            else {
                let refusal = "HTTP/1.1 407 Proxy Authentication Required\r\n\r\n"
                return self.answer(refusal, context)
            }
            let entry = context.channel
            let bound = NIOLoopBound((self, context), eventLoop: context.eventLoop)
            ClientBootstrap(group: context.eventLoop)
                .channelInitializer { channel in
                    channel.eventLoop.makeCompletedFuture {
                        try channel.pipeline.syncOperations.addHandler(Exit(entry))
                    }
                }
                .connect(host: String(target[..<colon]), port: port)
                .whenSuccess { channel in
                    let (handler, context) = bound.value
                    handler.exit = channel
                    handler.answer(
                        "HTTP/1.1 200 Connection established\r\nVia: 1.1 x\r\n\r\n",
                        context
                    )
                }
        }

        private func answer(_ text: String, _ context: ChannelHandlerContext) {
            context.writeAndFlush(self.wrapOutboundOut(ByteBuffer(string: text)), promise: nil)
        }

        func channelInactive(context: ChannelHandlerContext) { self.exit?.close(promise: nil) }
    }

    private final class Exit: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer

        private let entry: any Channel

        init(_ entry: any Channel) { self.entry = entry }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            self.entry.writeAndFlush(self.unwrapInboundIn(data), promise: nil)
        }

        func channelInactive(context: ChannelHandlerContext) { self.entry.close(promise: nil) }
    }
}
