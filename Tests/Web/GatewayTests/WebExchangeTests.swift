import BanderaValues
import BanderaWire
import Gateway
import NIOCore
import NIOEmbedded
import Service
import Testing

@Suite struct WebExchangeTests {
    @Test func aRequestIsAnsweredAndTheConnectionServesTheNext() throws {
        let connection = try Connection()
        for number in 1...3 {
            let answer = try connection.send(
                "POST /api/v1/x?y=\(number) HTTP/1.1\r\nhost: a\r\ncontent-length: 2\r\n\r\n{}"
            )
            #expect(answer.hasPrefix("HTTP/1.1 200 OK\r\n") && answer.hasSuffix("\r\n\r\n{}"))
        }
        #expect(
            connection.service.calls.map { $0.request.address.parameter("y") } == ["1", "2", "3"]
        )
        #expect(connection.service.calls[0].request.body == Array("{}".utf8))
        #expect(connection.channel.isActive)
    }

    @Test func requestsThatComeTogetherAreAnsweredOneAfterTheOther() throws {
        let connection = try Connection { _ in }
        let one = "GET /a HTTP/1.1\r\nhost: a\r\n\r\n"
        #expect(try connection.send(one + one) == "")
        #expect(connection.service.calls.count == 1)
        connection.service.calls[0].respond(.json(200, []))
        #expect(try connection.read().hasPrefix("HTTP/1.1 200"))
        #expect(connection.service.calls.count == 2)
    }

    @Test(
        arguments: [
            "content-length: 2\r\n\r\n{}", "transfer-encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n",
            "\r\n",
        ],
        [1, 7, 1_000]
    )
    func anOfferToUpgradeIsIgnored(rest: String, bytesPerRead: Int) throws {
        let connection = try Connection()
        let head = "POST /a HTTP/1.1\r\nhost: a\r\nConnection: Upgrade, HTTP2-Settings\r\n"
        var bytes = Array(String(repeating: head + "Upgrade: h2c\r\n" + rest, count: 4).utf8)[...]
        var answers = ""
        while !bytes.isEmpty {
            answers += try connection.send(
                String(decoding: bytes.prefix(bytesPerRead), as: UTF8.self)
            )
            bytes = bytes.dropFirst(bytesPerRead)
        }
        #expect(answers.ranges(of: "HTTP/1.1 200 OK").count == 4)
        let body = rest.contains("{}") ? Array("{}".utf8) : []
        #expect(connection.service.calls.allSatisfy { $0.request.body == body })
        #expect(connection.channel.isActive)
    }

    @Test func aMalformedOfferCannotHideARequestInTheNextOne() throws {
        let connection = try Connection()
        let offer = "GET /a HTTP/1.1\r\nhost: a\r\nupgrade: h2c\r\n\r\n"
        #expect(try connection.send(offer).hasPrefix("HTTP/1.1 200"))
        _ = try connection.send(offer + "GET /b HTTP/1.1\r\nx: ")
        _ = try connection.send("GET /hidden HTTP/1.1\r\nhost: a\r\n\r\n")
        #expect(connection.service.calls.map(\.request.address.path) == [["a"], ["a"]])
    }

    @Test func theConnectionClosesWhenTheClientAsksForIt() throws {
        let connection = try Connection()
        let answer = try connection.send("GET / HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n")
        #expect(answer.contains("connection: close\r\n"))
        #expect(!connection.channel.isActive)
    }

    @Test func aHeadIsAnsweredWithoutABody() throws {
        let connection = try Connection()
        let answer = try connection.send("HEAD / HTTP/1.1\r\nhost: a\r\n\r\n")
        #expect(answer.contains("content-length: 2\r\n") && answer.hasSuffix("\r\n\r\n"))
        #expect(connection.service.calls[0].request.verb == "GET")
    }

    @Test func whoeverAsksBeforeSendingABodyIsToldToGoOn() throws {
        let connection = try Connection()
        let head = "POST / HTTP/1.1\r\nhost: a\r\ncontent-length: 2\r\nexpect: 100-continue\r\n\r\n"
        #expect(try connection.send(head).hasPrefix("HTTP/1.1 100 "))
        #expect(try connection.send("{}").hasPrefix("HTTP/1.1 200 "))
    }

    @Test(arguments: [
        ("content-length: 99999999\r\n\r\n", "413"),
        ("x: \(String(repeating: "a", count: 70_000))\r\n\r\n", "431"),
        ("no header\r\n\r\n", "400"),
    ])
    func whatIsTooMuchOrNotHTTPIsRefusedWithAReason(rest: String, status: String) throws {
        let connection = try Connection()
        let answer = try connection.send("POST /a HTTP/1.1\r\nhost: a\r\n\(rest)")
        #expect(answer.hasPrefix("HTTP/1.1 \(status) "))
        #expect(answer.contains("application/problem+json") && answer.contains("\"detail\":\""))
        #expect(connection.service.calls.isEmpty)
    }

    @Test func aBodyThatGrowsTooLargeIsRefusedAndTheRestDropped() throws {
        let connection = try Connection()
        _ = try connection.send("POST /a HTTP/1.1\r\nhost: a\r\ntransfer-encoding: chunked\r\n\r\n")
        let chunk = "100000\r\n" + String(repeating: "a", count: 1 << 20) + "\r\n"
        var answer = ""
        for _ in 0..<6 { answer += try connection.send(chunk) }
        #expect(answer.hasPrefix("HTTP/1.1 413 "))
        #expect(connection.channel.isActive)
        _ = try connection.send("0\r\n\r\n")
        #expect(!connection.channel.isActive)
        #expect(connection.service.calls.isEmpty)
    }

    @Test func aRequestThatNeverEndsIsGivenUp() throws {
        let connection = try Connection()
        _ = try connection.send("POST /a HTTP/1.1\r\nhost: a\r\ncontent-length: 9\r\n\r\n{")
        connection.wait(.seconds(32))
        #expect(try connection.read().hasPrefix("HTTP/1.1 408 "))
        connection.wait(.seconds(5))
        #expect(!connection.channel.isActive)
    }

    @Test func aConnectionWithoutARequestIsClosed() throws {
        let connection = try Connection()
        connection.wait(.seconds(17))
        #expect(!connection.channel.isActive)
        let other = try Connection()
        _ = try other.send("GET / HTTP/1.1\r\nhost: a\r\n\r\n")
        other.wait(.seconds(60))
        #expect(other.channel.isActive)
        other.wait(.seconds(20))
        #expect(!other.channel.isActive)
    }

    @Test func aCallWhoseClientHasGoneIsCancelled() throws {
        let connection = try Connection { _ in }
        _ = try connection.send("GET / HTTP/1.1\r\nhost: a\r\n\r\n")
        _ = try connection.channel.finish()
        connection.channel.embeddedEventLoop.run()
        #expect(connection.service.cancelled == 1)
        // Nobody is there to get it.
        connection.service.calls[0].respond(.json(200, []))
        #expect(!connection.service.calls[0].isOpen)
    }

    @Test func aStreamGoesOnUntilTheNodeStops() throws {
        let connection = try Connection { $0.beginStream(ServerSentEvent.headers) }
        let head = try connection.send("GET /events HTTP/1.1\r\nhost: a\r\n\r\n")
        #expect(head.contains("text/event-stream") && head.contains("connection: close"))
        connection.wait(.seconds(600))
        connection.service.calls[0].send(ByteBuffer(string: ":\n\n"))
        #expect(try connection.read().contains(":\n\n"))
        let drained = connection.loop.drain(grace: .seconds(1))
        #expect(connection.service.stopped == 1)
        _ = try connection.read()
        #expect(!connection.channel.isActive)
        try drained.wait()
    }

    @Test func aClientThatReadsNoResponsesIsNotServedUntilItDoes() throws {
        let connection = try Connection()
        let one = "GET /a HTTP/1.1\r\nhost: a\r\n\r\n"
        _ = try connection.send(one)
        connection.channel.isWritable = false
        #expect(try connection.send(one + one) == "" && connection.service.calls.count == 1)
        connection.channel.isWritable = true
        connection.channel.pipeline.fireChannelWritabilityChanged()
        #expect(try connection.read().ranges(of: "HTTP/1.1 200").count == 2)
    }

    @Test func malformedBytesAreRefusedAfterTheRequestsThatWaitBeforeThem() throws {
        let connection = try Connection()
        let one = "GET /a HTTP/1.1\r\nhost: a\r\n\r\n"
        _ = try connection.send(one)
        connection.channel.isWritable = false
        #expect(try connection.send(one + one + "no request\r\n\r\n") == "")
        connection.channel.isWritable = true
        connection.channel.pipeline.fireChannelWritabilityChanged()
        let statuses = try connection.read().split(separator: "HTTP/1.1 ").map { $0.prefix(3) }
        #expect(statuses == ["200", "200", "400"])
    }

    @Test func malformedBytesCostAnEarlierWriteNoResponse() throws {
        let connection = try Connection { _ in }
        #expect(
            try connection.send("DELETE /a HTTP/1.1\r\nhost: a\r\n\r\nno request\r\n\r\n") == ""
        )
        connection.service.calls[0].respond(.json(200, []))
        let statuses = try connection.read().split(separator: "HTTP/1.1 ").map { $0.prefix(3) }
        #expect(statuses == ["200", "400"])
    }

    @Test(arguments: [false, true]) func malformedBytesEndAStream(hasBegun: Bool) throws {
        let connection = try Connection { if hasBegun { $0.beginStream([]) } }
        _ = try connection.send("GET /events HTTP/1.1\r\nhost: a\r\n\r\nno request\r\n\r\n")
        if !hasBegun { connection.service.calls[0].beginStream([]) }
        _ = try connection.read()
        #expect(!connection.channel.isActive && connection.service.cancelled == 1)
    }

    @Test func eachRequestOfAConnectionHasItsOwnCredentials() throws {
        let connection = try Connection()
        let shown = [
            ("Authorization: Bearer a", "a"), ("AUTHORIZATION: bearer b", "b"), ("x: y", ""),
            ("X-API-Key: c", "c"), ("x-api-key: d", "d"),
            ("x-api-key: d\r\nauthorization: Basic d", ""),
        ]
        for (header, token) in shown {
            _ = try connection.send("GET / HTTP/1.1\r\nhost: a\r\n\(header)\r\n\r\n")
            let expected = KnownCaller(token: Array(token.utf8)).tokenHash
            #expect(connection.service.calls.last?.knownCaller?.tokenHash == expected)
        }
    }

    @Test func aClientNamesItsRequestUnlessTheNameCouldBeMisread() throws {
        let connection = try Connection()
        let named = try connection.send("GET / HTTP/1.1\r\nhost: a\r\nx-request-id: r-1\r\n\r\n")
        #expect(named.contains("x-request-id: r-1\r\n"))
        let odd = try connection.send("GET / HTTP/1.1\r\nhost: a\r\nx-request-id: a\"b\r\n\r\n")
        #expect(!odd.contains("a\"b"))
    }
}
