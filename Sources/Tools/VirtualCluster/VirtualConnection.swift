internal import Gateway
internal import NIOCore
internal import NIOEmbedded
internal import NIOHTTP1

/// An HTTP/1.1 connection to a node or a relay, which carries one request.
package final class VirtualConnection {
    private let server: EmbeddedChannel
    private let client: EmbeddedChannel
    private var head: HTTPResponseHead?
    private var body: [UInt8] = []
    private var hasEnded = false

    init(
        to gateway: GatewayLoop,
        on loop: EmbeddedEventLoop,
        _ request: HTTPRequestHead,
        body: [UInt8]
    ) throws {
        self.server = EmbeddedChannel(loop: loop)
        self.client = EmbeddedChannel(loop: loop)
        try gateway.accept(self.server, tls: nil)
        try self.client.pipeline.syncOperations.addHTTPClientHandlers()
        let address = try SocketAddress(ipAddress: "127.0.0.1", port: 1)
        for channel in [self.server, self.client] { channel.connect(to: address, promise: nil) }
        for part in [
            HTTPClientRequestPart.head(request), .body(.byteBuffer(ByteBuffer(bytes: body))),
            .end(nil),
        ] {
            self.client.writeAndFlush(part, promise: nil)
        }
        while let bytes = try self.client.readOutbound(as: ByteBuffer.self) {
            try self.server.writeInbound(bytes)
        }
    }

    deinit { self.close() }

    /// The response so far; `nil` until its headers have arrived.
    package func response() throws -> VirtualResponse? {
        while let bytes = try self.server.readOutbound(as: ByteBuffer.self) {
            try self.client.writeInbound(bytes)
        }
        // A stream ends with its connection.
        if !self.server.isActive { self.close() }
        while let part = try self.client.readInbound(as: HTTPClientResponsePart.self) {
            switch part {
            case .head(let head): self.head = head
            case .body(let bytes): self.body += bytes.readableBytesView
            case .end: self.hasEnded = true
            }
        }
        return self.head.map {
            VirtualResponse(
                status: Int($0.status.code),
                body: self.body,
                isComplete: self.hasEnded,
                fields: $0.headers
            )
        }
    }

    /// Closes the connection, as a client does that stops waiting.
    package func close() {
        for channel in [self.server, self.client] where channel.isActive {
            channel.close(promise: nil)
        }
    }
}

/// An HTTP response, or the start of a stream.
package struct VirtualResponse: Sendable {
    package let status: Int
    package let body: [UInt8]
    package let isComplete: Bool
    let fields: HTTPHeaders

    package var text: String { String(decoding: self.body, as: UTF8.self) }

    /// The names of all headers, in lower case.
    package var headerNames: [String] { self.fields.map { $0.name.lowercased() } }

    /// All values of a header.
    package func headers(_ name: String) -> [String] { self.fields[name] }
}
