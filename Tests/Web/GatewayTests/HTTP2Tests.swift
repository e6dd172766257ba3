import Gateway
import NIOCore
import NIOEmbedded
import Testing

@Suite struct HTTP2Tests {
    private let preface =
        Array("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8)
        + RawFrame(.settings, payload: [0, 2, 0, 0, 0, 0]).bytes

    @Test(arguments: [1, 10, 1_000]) func oneLimitIsAnnounced(bytesPerRead: Int) throws {
        let connection = try Connection()
        let bytes = self.preface + RawFrame(.settings, flags: 1).bytes + RawFrame.get(0).bytes
        let frames = try stride(from: 0, to: bytes.count, by: bytesPerRead).flatMap {
            try connection.exchange(Array(bytes[$0...].prefix(bytesPerRead)))
        }
        #expect(frames.map(\.kind).starts(with: [.settings, .settings, .headers, .data]))
        #expect(frames.first?.payload == [0, 3, 0, 0, 0x03, 0xE8, 0, 6, 0, 1, 0, 0])
        #expect(connection.channel.isActive)
        _ = try connection.channel.finish()
    }

    @Test func largeResponsesAreRefusedWhileTooManyAreUnread() throws {
        var statuses: [Int] = []
        var body = [UInt8](repeating: 0, count: GatewayLimits.answerBytesMax)
        let connection = try Connection { call in
            call.willRespond = { statuses.append($1) }
            call.respond(.json(200, body))
        }
        _ = try connection.exchange(self.preface + (0..<17).flatMap { RawFrame.get($0).bytes })
        #expect(statuses == [Int](repeating: 200, count: 16) + [503])
        _ = try connection.exchange(RawFrame(.reset, stream: 1, payload: [0, 0, 0, 8]).bytes)
        _ = try connection.exchange(RawFrame.get(17).bytes + RawFrame.get(18).bytes)
        body = [0]
        _ = try connection.exchange(RawFrame.get(19).bytes)
        #expect(statuses.suffix(3) == [200, 503, 200])
        _ = try connection.channel.finish()
    }
}

/// A short frame of HTTP/2.
private struct RawFrame {
    enum Kind: UInt8 { case data, headers, priority, reset, settings, other }

    let kind: Kind
    let payload: [UInt8]
    private let flags: UInt8
    private let stream: UInt8

    init(_ kind: Kind, flags: UInt8 = 0, stream: UInt8 = 0, payload: [UInt8] = []) {
        (self.kind, self.flags, self.stream, self.payload) = (kind, flags, stream, payload)
    }

    /// `GET http://a/` as the request with this number.
    static func get(_ number: UInt8) -> RawFrame {
        RawFrame(.headers, flags: 5, stream: number * 2 + 1, payload: [0x82, 0x86, 0x84, 1, 1, 97])
    }

    var bytes: [UInt8] {
        [0, 0, UInt8(self.payload.count), self.kind.rawValue, self.flags, 0, 0, 0, self.stream]
            + self.payload
    }
}

extension Connection {
    /// Sends bytes, and returns the kinds and payloads of the frames that come back.
    fileprivate func exchange(_ bytes: [UInt8]) throws -> [RawFrame] {
        try self.channel.writeInbound(ByteBuffer(bytes: bytes))
        self.channel.embeddedEventLoop.run()
        var received = ByteBuffer()
        while let part = try self.channel.readOutbound(as: ByteBuffer.self) {
            received.writeImmutableBuffer(part)
        }
        var frames: [RawFrame] = []
        while let head = received.readMultipleIntegers(as: (UInt32, UInt8, UInt32).self),
            let payload = received.readBytes(length: Int(head.0 >> 8))
        {
            let kind = RawFrame.Kind(rawValue: UInt8(truncatingIfNeeded: head.0)) ?? .other
            frames.append(RawFrame(kind, payload: payload))
        }
        return frames
    }
}
