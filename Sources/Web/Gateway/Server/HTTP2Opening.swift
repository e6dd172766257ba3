internal import NIOCore
internal import NIOHTTP2

/// Announces the settings of an HTTP/2 connection, and keeps SwiftNIO from enforcing the limit of streams.
///
/// SwiftNIO ends the connection for one stream too many, and allows only 100 until the client has acknowledged
/// the settings. RFC 9113, section 5.1.2, prescribes a stream error. SwiftNIO therefore has a higher limit that
/// the client never sees, and this handler acknowledges it before the first request. Then it removes itself.
final class HTTP2Opening: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundIn = IOData
    typealias OutboundOut = ByteBuffer

    /// The initial settings of SwiftNIO's handler.
    static let hiddenSettings = [
        HTTP2Setting(parameter: .maxConcurrentStreams, value: GatewayLimits.streamBurstMax),
        HTTP2Setting(parameter: .maxHeaderListSize, value: GatewayLimits.headBytesMax),
    ]
    /// The same parameters by their numbers, as the client sees them.
    private static let announced: [(id: UInt16, value: Int)] = [
        (3, GatewayLimits.streamsMax), (6, GatewayLimits.headBytesMax),
    ]
    private static let prefaceBytes = 24
    private static let frameHeadBytes = 9
    private static let framePayloadBytesMax = 16 << 10

    private var hasAnnounced = false
    private var received = ByteBuffer()

    /// Sends the settings; MUST be called as soon as SwiftNIO's handler is in the pipeline.
    func announce(on channel: any Channel) throws {
        let context = try channel.pipeline.syncOperations.context(handler: self)
        // SwiftNIO takes the client's acknowledgement for that of this frame, which is dropped too.
        channel.writeAndFlush(
            HTTP2Frame(streamID: .rootStream, payload: .settings(.settings([]))),
            promise: nil
        )
        self.hasAnnounced = true
        var frame = Self.settingsHead(count: Self.announced.count, acknowledges: false)
        for (id, value) in Self.announced { frame.writeMultipleIntegers(id, UInt32(value)) }
        context.writeAndFlush(self.wrapOutboundOut(frame), promise: nil)
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        if self.hasAnnounced { context.write(data, promise: promise) } else { promise?.succeed() }
    }

    /// Inserts the acknowledgement after the client's first frame, which must be its own settings.
    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        self.received.writeImmutableBuffer(self.unwrapInboundIn(data))
        guard let lengthAndType = self.received.getInteger(at: Self.prefaceBytes, as: UInt32.self)
        else { return }
        let length = Int(lengthAndType >> 8)
        guard length <= Self.framePayloadBytesMax else { return context.close(promise: nil) }
        let end = Self.prefaceBytes + Self.frameHeadBytes + length
        guard var bytes = self.received.readSlice(length: end) else { return }
        bytes.writeImmutableBuffer(Self.settingsHead(count: 0, acknowledges: true))
        bytes.writeBuffer(&self.received)
        context.fireChannelRead(self.wrapInboundOut(bytes))
        context.pipeline.syncOperations.removeHandler(self, promise: nil)
    }

    /// The length, type, flags and stream of a SETTINGS frame.
    private static func settingsHead(count: Int, acknowledges: Bool) -> ByteBuffer {
        ByteBuffer(bytes: [0, 0, UInt8(count * 6), 4, acknowledges ? 1 : 0, 0, 0, 0, 0] as [UInt8])
    }
}
