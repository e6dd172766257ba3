import Gateway
import NIOCore
import NIOEmbedded
import Testing

@Suite struct HalfCloseTests {
    private let request = "GET / HTTP/1.1\r\nhost: a\r\n\r\n"

    @Test(arguments: 1...3) func everyRequestBeforeTheEndIsAnswered(count: Int) throws {
        let connection = try Connection { _ in }
        var text = try connection.sendLast(String(repeating: self.request, count: count))
        for _ in 0..<count {
            #expect(connection.channel.isActive)
            connection.service.calls.last?.respond(.json(200, []))
            text += try connection.read()
        }
        #expect(text.ranges(of: "HTTP/1.1 200 OK\r\n").count == count)
        #expect(text.ranges(of: "HTTP/").count == count)
        #expect(!connection.channel.isActive && connection.service.cancelled == 0)
    }

    @Test func aResponseThatWaitsForItsFlushIsSent() throws {
        let connection = try Connection()
        _ = try connection.send(self.request)
        #expect(try connection.sendLast(self.request).hasSuffix("\r\n\r\n{}"))
        #expect(!connection.channel.isActive)
    }

    @Test(arguments: [(9, 400), (99_999_999, 413)])
    func aTruncatedRequestIsRefusedOnce(length: Int, status: Int) throws {
        let connection = try Connection()
        let text = try connection.sendLast(
            "POST / HTTP/1.1\r\nhost: a\r\ncontent-length: \(length)\r\n\r\n{"
        )
        #expect(text.hasPrefix("HTTP/1.1 \(status) ") && text.ranges(of: "HTTP/1.1").count == 1)
        #expect(!connection.channel.isActive && connection.service.calls.isEmpty)
    }

    @Test(arguments: [false, true]) func aStreamEnds(hasBegun: Bool) throws {
        let connection = try Connection { if hasBegun { $0.beginStream([]) } }
        _ = try connection.sendLast(self.request)
        if !hasBegun { connection.service.calls.first?.beginStream([]) }
        _ = try connection.read()
        #expect(!connection.channel.isActive && connection.service.cancelled == 1)
    }
}

extension Connection {
    /// Sends a text, closes the client's side, and returns what comes back.
    fileprivate func sendLast(_ text: String) throws -> String {
        try self.channel.writeInbound(ByteBuffer(string: text))
        self.channel.pipeline.fireUserInboundEventTriggered(ChannelEvent.inputClosed)
        return try self.read()
    }
}
