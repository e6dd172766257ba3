internal import BanderaClientProtocol
internal import BanderaTLS
internal import NIOCore

/// One gRPC watch on its own connection, with as little of HTTP/2 as that needs.
///
/// A complete client would take processor time from the node, and decide the result. This one opens its
/// flow-control windows once, and reads no headers.
final class GRPCWatch: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private enum Frame: UInt8 {
        case data = 0
        case headers = 1
        case reset = 3
        case settings = 4
        case ping = 6
        case goAway = 7
        case windowUpdate = 8
    }

    /// The flag END_STREAM, which is ACK in settings and pings.
    private static let endOrAck: UInt8 = 1
    private static let endHeaders: UInt8 = 4

    private let request: [UInt8]
    private let message: (ByteBuffer) -> Void
    private let ended: (String) -> Void
    /// The bytes of incomplete frames, and of incomplete messages.
    private var frames = ByteBuffer()
    private var messages = ByteBuffer()

    init(
        _ request: [UInt8],
        message: @escaping (ByteBuffer) -> Void,
        ended: @escaping (String) -> Void
    ) {
        self.request = request
        self.message = message
        self.ended = ended
    }

    /// A message with the prefix of gRPC.
    static func prefixed(_ message: [UInt8]) -> [UInt8] {
        var buffer = ByteBuffer(bytes: [0])
        buffer.writeInteger(UInt32(message.count))
        return Array(buffer.readableBytesView) + message
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard event is TLSHandshakeCompleted else { return }
        let fields = [
            (":method", "POST"), (":scheme", "https"), (":authority", "bench"),
            (":path", "/\(ClientMethod.watch.rawValue)"), ("content-type", "application/grpc"),
            ("te", "trailers"), ("authorization", "Bearer \(BenchToken.text)"),
        ]
        // HPACK literals without indexing, each shorter than 127 bytes.
        var block: [UInt8] = []
        for (name, value) in fields {
            block.append(0)
            for text in [name.utf8, value.utf8] { block += [UInt8(text.count)] + text }
        }
        let window: [UInt8] = [0x7F, 0, 0, 0]
        let initialWindowSize: [UInt8] = [0, 4]
        var bytes = Array("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8)
        bytes += Self.frame(.settings, 0, initialWindowSize + window)
        bytes += Self.frame(.windowUpdate, 0, window)
        bytes += Self.frame(.headers, Self.endHeaders, block, stream: 1)
        bytes += Self.frame(.data, Self.endOrAck, Self.prefixed(self.request), stream: 1)
        self.send(bytes, context)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        self.frames.setOrWrite(self.unwrapInboundIn(data))
        while let head = self.frames.getInteger(at: self.frames.readerIndex, as: UInt32.self),
            var payload = self.frames.readSlice(length: 9 + Int(head >> 8))
        {
            let isLast = payload.readableBytesView[4] & Self.endOrAck != 0
            payload.moveReaderIndex(forwardBy: 9)
            switch Frame(rawValue: UInt8(head & 0xFF)) {
            case .data: self.read(payload)
            case .settings where !isLast:
                self.send(Self.frame(.settings, Self.endOrAck, []), context)
            case .ping where !isLast:
                self.send(Self.frame(.ping, Self.endOrAck, Array(buffer: payload)), context)
            case .headers where isLast, .reset, .goAway: self.ended("the node ended the call")
            default: break
            }
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { self.ended("\(error)") }

    func channelInactive(context: ChannelHandlerContext) { self.ended("the connection closed") }

    private func read(_ data: ByteBuffer) {
        self.messages.setOrWrite(data)
        while let size = self.messages.getInteger(
            at: self.messages.readerIndex + 1,
            as: UInt32.self
        ), var message = self.messages.readSlice(length: 5 + Int(size)) {
            message.moveReaderIndex(forwardBy: 5)
            self.message(message)
        }
    }

    private func send(_ bytes: [UInt8], _ context: ChannelHandlerContext) {
        context.writeAndFlush(self.wrapOutboundOut(ByteBuffer(bytes: bytes)), promise: nil)
    }

    private static func frame(
        _ kind: Frame,
        _ flags: UInt8,
        _ payload: [UInt8],
        stream: UInt8 = 0
    ) -> [UInt8] {
        let (high, low) = (UInt8(payload.count >> 8), UInt8(payload.count & 0xFF))
        return [0, high, low, kind.rawValue, flags, 0, 0, 0, stream] + payload
    }
}

extension ByteBuffer {
    /// Appends bytes, without a copy if nothing is left to read.
    fileprivate mutating func setOrWrite(_ bytes: ByteBuffer) {
        if self.readableBytes == 0 { self = bytes } else { self.writeImmutableBuffer(bytes) }
    }
}
