import BanderaTransport
import BanderaValues
import BanderaWire
import Gateway
import NIOCore
import NIOEmbedded

/// Remembers calls and answers them as the test says.
final class FakeService: GatewayService {
    var calls: [WebCall] = []
    var cancelled = 0
    var stopped = 0
    var resumed = 0
    var answer: (WebCall) -> Void = { _ in }

    func received(_ call: WebCall) {
        self.calls.append(call)
        self.answer(call)
    }

    func cancelled(_ call: WebCall) { self.cancelled += 1 }
    func writable(_ call: WebCall) { self.resumed += 1 }
    func responds(status: Int, to call: WebCall?) {}

    func stopping(_ call: WebCall) {
        self.stopped += 1
        call.endStream()
    }
}

/// A connection without a socket, and the gateway behind it.
struct Connection {
    let channel = EmbeddedChannel()
    let service = FakeService()
    let loop: GatewayLoop

    init(
        admission: Admission? = nil,
        answer: @escaping (WebCall) -> Void = { $0.respond(.json(200, Array("{}".utf8))) }
    ) throws {
        self.loop = GatewayLoop(
            eventLoop: self.channel.eventLoop,
            service: self.service,
            admission: admission
        )
        self.service.answer = answer
        try self.loop.accept(self.channel, tls: nil)
        try self.channel.connect(to: try SocketAddress(ipAddress: "127.0.0.1", port: 1)).wait()
    }

    /// Sends a text and returns what comes back.
    func send(_ text: String) throws -> String {
        try self.channel.writeInbound(ByteBuffer(string: text))
        return try self.read()
    }

    /// What was written since it was asked last.
    func read() throws -> String {
        self.channel.embeddedEventLoop.run()
        var text = ""
        while let part = try self.channel.readOutbound(as: ByteBuffer.self) {
            text += String(buffer: part)
        }
        return text
    }

    /// Lets time pass, and the gateway look at its clock.
    func wait(_ time: TimeAmount) { self.channel.embeddedEventLoop.advanceTime(by: time) }
}

/// A request without a connection.
func request(
    _ verb: String,
    _ target: String,
    _ headers: [(String, String)] = [],
    _ body: String = ""
) throws -> WebRequest {
    guard let address = WebAddress(target) else { throw NoAddress() }
    return WebRequest(
        verb: verb,
        address: address,
        headers: HeaderFields(headers),
        body: Array(body.utf8)
    )
}

struct NoAddress: Error {}
