import Gateway
import NIOCore
import NIOEmbedded
import PropertyTestKit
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

    /// `GET /` without a host: alone, with a second path, with a line break in a value, and with a wrong length.
    @Test(
        arguments: [([], 1), ([0x85], 0), ([0, 1, 97, 1, 10], 0), ([0x0F, 0x0D, 1, 0x35], 0)]
            as [([UInt8], Int)]
    )
    func onlyMalformedRequestsAreRefused(rest: [UInt8], calls: Int) throws {
        let connection = try Connection()
        let request = RawFrame(.headers, flags: 5, stream: 1, payload: [0x82, 0x86, 0x84] + rest)
        _ = try connection.exchange(self.preface + request.bytes + RawFrame.get(1).bytes)
        #expect(connection.service.calls.count == calls + 1)
        _ = try connection.channel.finish()
    }

    @Test func endlessEmptyFramesEndTheConnection() throws {
        let connection = try Connection()
        _ = try connection.exchange(self.preface + RawFrame.get(0, isWhole: false).bytes)
        var flood = RawFrame(.data, stream: 1).bytes
        for _ in 0..<18 { flood += flood }
        #expect(
            try connection.exchange(flood).last?.kind == .goAway && !connection.channel.isActive
        )
    }

    @Test func aStreamWaitsForTheWindowAndLosesNoByte() throws {
        let connection = try Connection { $0.beginStream([]) }
        _ = try connection.exchange(self.preface + RawFrame.get(0).bytes)
        let call = try #require(connection.service.calls.first)
        var (sent, random) = ([UInt8](), SeededGenerator(seed: 1))
        while call.isWritable, sent.count < 1 << 20 {
            let part = [UInt8](repeating: UInt8(random.below(256)), count: random.below(20_000))
            call.send(ByteBuffer(bytes: part))
            sent += part
        }
        var received = try connection.exchange([]).flatMap(\.payload)
        #expect(received.count == 65_535 && !call.isWritable)
        let credit = [0, 1].flatMap { RawFrame(.window, stream: $0, payload: [1, 0, 0, 0]).bytes }
        received += try connection.exchange(credit).flatMap(\.payload)
        #expect(received == sent && call.isWritable && connection.service.resumed == 1)
        _ = try connection.channel.finish()
    }

    @Test func aNodeThatStopsServesTheRequestsOnTheirWay() throws {
        let connection = try Connection()
        _ = try connection.exchange(self.preface)
        _ = connection.loop.drain(grace: .seconds(9))
        let notice = try connection.exchange([])
        try #require(notice.map(\.kind) == [.goAway, .ping])
        let answer = RawFrame(.ping, flags: 1, payload: notice[1].payload)
        let last = try connection.exchange(RawFrame.get(0).bytes + answer.bytes)
        #expect(Set(last.map(\.kind)) == [.goAway, .headers, .data])
        #expect(!connection.channel.isActive)
    }

    @Test(arguments: [false, true]) func aQuietClientMustAnswerPings(answers: Bool) throws {
        let connection = try Connection { $0.beginStream([]) }
        _ = try connection.exchange(self.preface + RawFrame.get(0).bytes)
        connection.wait(.seconds(50))
        let ping = try #require(try connection.exchange([]).first { $0.kind == .ping })
        if answers {
            _ = try connection.exchange(RawFrame(.ping, flags: 1, payload: ping.payload).bytes)
        }
        connection.wait(.seconds(50))
        #expect(connection.channel.isActive == answers)
        _ = try connection.channel.finish(acceptAlreadyClosed: true)
    }

    @Test func afterAnyFramesEachCallIsAnsweredOrCancelled() throws {
        var calls = 0
        for seed in 0..<300 as Range<UInt64> {
            var (random, opened, answered) = (SeededGenerator(seed: seed), 0 as UInt8, 0)
            let connection = try Connection { _ in }
            var bytes = self.preface
            for _ in 0..<30 where connection.channel.isActive {
                if opened == 0 || random.isOne(in: 2) {
                    bytes += RawFrame.get(opened, isWhole: random.isOne(in: 2)).bytes
                    opened += 1
                } else {
                    let stream = UInt8(random.below(Int(opened))) * 2 + 1
                    let kind: RawFrame.Kind = random.pick([.data, .reset, .window])
                    bytes += RawFrame(kind, flags: 1, stream: stream, payload: [0, 0, 0, 8]).bytes
                }
                if random.isOne(in: 40) {
                    bytes[random.below(bytes.count)] = UInt8(random.below(256))
                }
                if random.isOne(in: 2) { _ = try connection.exchange(exchange(&bytes, with: [])) }
                guard random.isOne(in: 4),
                    let call = connection.service.calls.first(where: \.isOpen)
                else { continue }
                call.respond(.json(200, [UInt8](repeating: 0, count: random.below(50_000))))
                answered += 1
            }
            _ = try connection.channel.finish(acceptAlreadyClosed: true)
            connection.channel.embeddedEventLoop.run()
            #expect(
                connection.service.calls.count == answered + connection.service.cancelled,
                "seed \(seed)"
            )
            calls += connection.service.calls.count
        }
        #expect(calls > 300)
    }
}

/// A short frame of HTTP/2.
private struct RawFrame {
    enum Kind: UInt8 {
        case data, headers, priority, reset, settings, promise, ping, goAway, window, other
    }

    let kind: Kind
    let payload: [UInt8]
    private let flags: UInt8
    private let stream: UInt8

    init(_ kind: Kind, flags: UInt8 = 0, stream: UInt8 = 0, payload: [UInt8] = []) {
        (self.kind, self.flags, self.stream, self.payload) = (kind, flags, stream, payload)
    }

    /// `GET http://a/` as the request with this number.
    static func get(_ number: UInt8, isWhole: Bool = true) -> RawFrame {
        RawFrame(
            .headers,
            flags: isWhole ? 5 : 4,
            stream: number * 2 + 1,
            payload: [0x82, 0x86, 0x84, 1, 1, 97]
        )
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
