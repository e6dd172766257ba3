internal import NIOCore
internal import NIOHTTP1

/// Decodes requests of HTTP/1.1, and ignores offers to change the protocol (RFC 9110, section 7.8).
///
/// Java's client offers `h2c` with every request. NIO's decoder stops for good after such a request, so a
/// new one takes its place.
struct HTTP1Decoder: ByteToMessageDecoder {
    typealias InboundOut = HTTPServerRequestPart

    private let handler: HTTP1Connection
    private var decoder = Self.makeDecoder()

    /// - Parameter handler: the next handler of the pipeline.
    init(before handler: HTTP1Connection) { self.handler = handler }

    private static func makeDecoder() -> HTTPRequestDecoder {
        var limits = NIOHTTPDecoderLimitConfiguration()
        limits.maxHeaderFieldSize = GatewayLimits.headBytesMax
        limits.maxHeaderListSize = GatewayLimits.headBytesMax
        limits.maxHeaderFieldCount = GatewayLimits.headerFieldsMax
        return HTTPRequestDecoder(limitConfiguration: limits)
    }

    func decoderAdded(context: ChannelHandlerContext) {
        self.decoder.decoderAdded(context: context)
    }

    func decoderRemoved(context: ChannelHandlerContext) {
        self.decoder.decoderRemoved(context: context)
    }

    mutating func decode(
        context: ChannelHandlerContext,
        buffer: inout ByteBuffer
    ) throws -> DecodingState {
        let state = try self.decoder.decode(context: context, buffer: &buffer)
        guard self.handler.takeUpgradeOffer() else { return state }
        // After a malformed offer it may be inside the next request. This throws then, so that the rest of
        // that request cannot pass for a new one.
        _ = try self.decoder.decodeLast(context: context, buffer: &buffer, seenEOF: true)
        self.decoder.decoderRemoved(context: context)
        self.decoder = Self.makeDecoder()
        self.decoder.decoderAdded(context: context)
        return .continue
    }

    func decodeLast(
        context: ChannelHandlerContext,
        buffer: inout ByteBuffer,
        seenEOF: Bool
    ) throws -> DecodingState {
        try self.decoder.decodeLast(context: context, buffer: &buffer, seenEOF: seenEOF)
    }
}
