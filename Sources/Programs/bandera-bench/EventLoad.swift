internal import BanderaTLS
internal import Flags
internal import NIOCore

/// What a measurement of server-sent events found.
struct EventOutcome: Sendable {
    /// From sending the write to the last reader's receipt.
    var lastReader = Latencies()
    var microsecondsPerDelivery = 0.0
    var bytesPerReader = 0.0
}

/// Many readers of an environment's events over HTTPS, on one event loop.
struct EventLoad: Sendable {
    private let eventLoop: any EventLoop
    private let core: NIOLoopBound<Core>
    private let channels: [any Channel]

    /// Counts what has come.
    private final class Core {
        var waiting = 0
        var promise: EventLoopPromise<UInt64>?

        func received(_ count: Int) {
            self.waiting -= count
            guard self.waiting <= 0, let promise = self.promise else { return }
            self.promise = nil
            promise.succeed(BenchProcess.nanoseconds())
        }
    }

    /// Connects the readers, a bounded number at a time, and waits until each has its snapshot.
    static func make(
        port: Int,
        authority: String,
        environment: EnvironmentID,
        readers: Int,
        on eventLoop: any EventLoop
    ) async throws -> EventLoad {
        let dialer = try await WebDialer(
            port: port,
            authority: authority,
            alpn: "http/1.1",
            on: eventLoop
        )
        let core = try await eventLoop.submit { NIOLoopBound(Core(), eventLoop: eventLoop) }.get()
        let request =
            "GET /api/v1/environments/\(environment)/events HTTP/1.1\r\nhost: bench\r\n"
            + "authorization: Bearer \(BenchToken.text)\r\n\r\n"
        var load = EventLoad(eventLoop: eventLoop, core: core, channels: [])
        let ready = load.next(readers)
        var channels: [any Channel] = []
        while channels.count < readers {
            let batch = min(BenchLimits.fillersMax, readers - channels.count)
            let dials = (0..<batch).map { _ in
                dialer.dial { EventReader(request) { core.value.received($0) } }
            }
            for dial in dials { channels.append(try await dial.get()) }
        }
        _ = try await ready.get()
        load = EventLoad(eventLoop: eventLoop, core: core, channels: channels)
        return load
    }

    /// Succeeds with the time at which every reader has had one more event.
    func next(_ count: Int? = nil) -> EventLoopFuture<UInt64> {
        let (core, count) = (self.core, count ?? self.channels.count)
        let promise = self.eventLoop.makePromise(of: UInt64.self)
        self.eventLoop.execute {
            core.value.waiting += count
            core.value.promise = promise
        }
        return promise.futureResult
    }

    func close() { for channel in self.channels { channel.close(promise: nil) } }
}

/// One reader: counts the events that have data, but for bookmarks.
private final class EventReader: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private static let snapshot = Array("event: snapshot\n".utf8)
    private static let change = Array("event: change\n".utf8)

    private let request: String
    private let received: (Int) -> Void
    private var isReady = false

    init(_ request: String, received: @escaping (Int) -> Void) {
        self.request = request
        self.received = received
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard event is TLSHandshakeCompleted else { return }
        context.writeAndFlush(self.wrapOutboundOut(ByteBuffer(string: self.request)), promise: nil)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let bytes = self.unwrapInboundIn(data).readableBytesView
        guard self.isReady else {
            self.isReady = bytes.firstRange(of: Self.snapshot) != nil
            if self.isReady { self.received(1) }
            return
        }
        // What a node writes at once begins with the event's id, on a line of its own.
        guard let end = bytes.firstIndex(of: UInt8(ascii: "\n")) else { return }
        if bytes[(end + 1)...].starts(with: Self.change) { self.received(1) }
    }
}
