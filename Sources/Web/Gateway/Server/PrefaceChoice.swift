internal import NIOCore

/// Tells from the first bytes of a connection without TLS whether its client speaks HTTP/2.
final class PrefaceChoice: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer

    /// The start of HTTP/2 with prior knowledge (RFC 9113, section 3.4); no request has this method.
    private static let preface = Array("PRI ".utf8)

    private let speak: (_ isHTTP2: Bool) throws -> Void
    private var bytes: ByteBuffer?

    init(speak: @escaping (_ isHTTP2: Bool) throws -> Void) { self.speak = speak }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        var more = self.unwrapInboundIn(data)
        self.bytes.setOrWriteBuffer(&more)
        guard let bytes = self.bytes else { return }
        let start = bytes.readableBytesView.prefix(Self.preface.count)
        let isHTTP2 = Self.preface.starts(with: start)
        guard !isHTTP2 || start.count == Self.preface.count else { return }
        do {
            try self.speak(isHTTP2)
            context.fireChannelRead(self.wrapInboundOut(bytes))
            context.pipeline.syncOperations.removeHandler(self, promise: nil)
        } catch {
            context.close(promise: nil)
        }
    }
}
