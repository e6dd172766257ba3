internal import BanderaPlatform
package import BanderaTLS
package import BanderaTransport
internal import Flags
package import NIOCore

/// The part of a gateway that lives on one event loop.
///
/// One tick looks at the timeouts of all its connections.
package final class GatewayLoop {
    /// The connections that a new one may replace.
    enum Spare { case standby, idle }

    let eventLoop: any EventLoop
    let service: any GatewayService
    let proxy: ReverseProxy
    let commonHeaders: [WebResponse.Field]
    private var exchanges: [any Exchange] = []
    /// Counts the connections of the listener, if there is one.
    private let admission: Admission?
    /// New connections replace standbys in a crowded listener, and other idle ones only in a full one: those come back with a handshake.
    private var standbys: [ObjectIdentifier: WebExchange] = [:]
    private var idle: [ObjectIdentifier: WebExchange] = [:]
    private var unflushed: [WebExchange] = []
    /// Those of HTTP/2, whose streams come and go.
    private var connections: [ObjectIdentifier: any Channel] = [:]
    /// The time by the last tick: exact enough for timeouts, and cheap to ask for.
    private(set) var now: NIODeadline
    private var isTicking = false
    private(set) var isDraining = false
    private var drained: EventLoopPromise<Void>?
    /// For the header `Date`, made anew when a second has passed.
    private var dateAndSecond = ("", Int.min)
    private var requestNumber = UInt64.random(in: 0 ... .max)

    package init(
        eventLoop: any EventLoop,
        service: any GatewayService,
        proxy: ReverseProxy = ReverseProxy(),
        admission: Admission? = nil
    ) {
        self.admission = admission
        self.proxy = proxy
        self.eventLoop = eventLoop
        self.service = service
        self.commonHeaders = service.commonHeaders
        self.now = eventLoop.now
    }

    // MARK: Connections

    /// Puts TLS, if any, and HTTP on an accepted channel.
    package func accept(_ channel: any Channel, tls: TLSContext?) throws {
        if let admission = self.admission {
            guard admission.enter() != nil else { throw ChannelError.ioOnClosedChannel }
            channel.closeFuture.whenComplete { _ in admission.leave() }
            if admission.isCrowded, let standby = self.standbys.popFirst() {
                standby.value.drain()
            } else if admission.isNearlyFull {
                self.idle.popFirst()?.value.drain()
            }
        }
        guard let tls else { return try self.acceptPlain(channel) }
        let pipeline = channel.pipeline.syncOperations
        // With the buffers of the binary protocol, the pushes of both leave in one batch.
        let secured = TLSHandler(context: tls, buffers: self.eventLoop.tlsBuffers)
        try pipeline.addHandler(secured)
        try pipeline.addHandler(
            ProtocolChoice { [self] protocolName in
                if protocolName == "h2" {
                    try self.speakHTTP2(channel, tls: secured)
                } else {
                    try secured.allowHalfClosure()
                    let writer = HTTP1Handler()
                    try pipeline.addHandler(ByteToMessageHandler(HTTP1Decoder(before: writer)))
                    try pipeline.addHandler(writer)
                    try pipeline.addHandler(WebExchange(loop: self))
                }
            }
        )
    }

    /// Treats a connection as one of HTTP/1.1, with its timeouts, until its first bytes say otherwise.
    private func acceptPlain(_ channel: any Channel) throws {
        let pipeline = channel.pipeline.syncOperations
        let (writer, exchange) = (HTTP1Handler(), WebExchange(loop: self))
        try pipeline.addHandler(
            PrefaceChoice { [self] isHTTP2 in
                guard isHTTP2 else {
                    try channel.syncOptions?.setOption(.allowRemoteHalfClosure, value: true)
                    let decoder = ByteToMessageHandler(HTTP1Decoder(before: writer))
                    return try pipeline.addHandler(decoder, position: .before(writer))
                }
                try self.speakHTTP2(channel, tls: nil, replacing: [writer, exchange])
            }
        )
        try pipeline.addHandler(writer)
        try pipeline.addHandler(exchange)
    }

    private func speakHTTP2(
        _ channel: any Channel,
        tls: TLSHandler?,
        replacing handlers: [any RemovableChannelHandler] = []
    ) throws {
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        let id = ObjectIdentifier(channel)
        self.connections[id] = channel
        channel.closeFuture.whenComplete { _ in
            let loop = bound.value
            loop.connections[id] = nil
            loop.checkDrained()
        }
        for handler in handlers {
            channel.pipeline.syncOperations.removeHandler(handler, promise: nil)
        }
        try HTTP2Connection.speak(on: channel, tls: tls, loop: self)
        if self.isDraining { Self.end(channel) }
    }

    /// Lets the open streams of an HTTP/2 connection end, and has the client open no more.
    static func end(_ connection: any Channel) {
        connection.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent())
    }

    func add(_ exchange: any Exchange) {
        exchange.slot = self.exchanges.count
        self.exchanges.append(exchange)
        if self.isDraining { exchange.drain() }
        self.scheduleTick()
    }

    func remove(_ exchange: any Exchange) {
        let last = self.exchanges.removeLast()
        if last !== exchange {
            self.exchanges[exchange.slot] = last
            last.slot = exchange.slot
        }
        exchange.slot = -1
        self.checkDrained()
    }

    var isCrowded: Bool { self.admission?.isCrowded ?? false }

    /// Notes whether a new connection may take the place of this one.
    func mark(_ exchange: WebExchange, as spare: Spare?) {
        self.standbys[ObjectIdentifier(exchange)] = spare == .standby ? exchange : nil
        self.idle[ObjectIdentifier(exchange)] = spare == .idle ? exchange : nil
    }

    private func checkDrained() {
        guard self.isDraining, self.exchanges.isEmpty, self.connections.isEmpty else { return }
        self.drained?.succeed()
    }

    private func scheduleTick() {
        guard !self.isTicking, !self.exchanges.isEmpty else { return }
        self.isTicking = true
        self.now = self.eventLoop.now
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        self.eventLoop.scheduleTask(in: GatewayLimits.tickInterval) {
            let loop = bound.value
            loop.isTicking = false
            loop.now = loop.eventLoop.now
            for exchange in loop.exchanges { exchange.tick(loop.now) }
            loop.scheduleTick()
        }
    }

    /// Tells the service of something that a write can lead to: in a later turn, because the service may be in
    /// the middle of what it wrote for.
    func tell(_ news: @escaping (any GatewayService) -> Void) {
        let bound = NIOLoopBound((self.service, news), eventLoop: self.eventLoop)
        self.eventLoop.execute { bound.value.1(bound.value.0) }
    }

    /// Sends a response after the requests that are ready: a client with many connections then wakes up once.
    func flushSoon(_ exchange: WebExchange) {
        self.unflushed.append(exchange)
        guard self.unflushed.count == 1 else { return }
        self.eventLoop.assumeIsolated().execute {
            let exchanges = self.unflushed
            self.unflushed = []
            for exchange in exchanges { exchange.flush() }
        }
    }

    // MARK: Stopping

    /// Lets open requests end; the future succeeds when all connections are gone.
    package func drain(grace: TimeAmount) -> EventLoopFuture<Void> {
        if let drained = self.drained { return drained.futureResult }
        let drained = self.eventLoop.makePromise(of: Void.self)
        self.drained = drained
        self.isDraining = true
        for exchange in self.exchanges { exchange.drain() }
        for connection in self.connections.values { Self.end(connection) }
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        let cut = self.eventLoop.scheduleTask(in: grace) {
            for exchange in bound.value.exchanges { exchange.cut() }
            for connection in bound.value.connections.values { connection.close(promise: nil) }
        }
        drained.futureResult.whenComplete { _ in cut.cancel() }
        self.checkDrained()
        return drained.futureResult
    }

    // MARK: Headers

    /// The client's name for a request, if it has a sound one; otherwise a new one.
    func requestID(for request: WebRequest) -> String {
        if let own = request.header("x-request-id"), !own.isEmpty,
            own.utf8.count <= GatewayLimits.requestIDBytesMax,
            own.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F && $0 != 0x22 && $0 != 0x5C })
        {
            return own
        }
        // A plain count would tell everybody how much all tenants ask for. Its keyed hash does not, and
        // unlike a random number it needs no system call. The highest bit keeps the length at 16 digits.
        self.requestNumber &+= 1
        return String(UInt(bitPattern: self.requestNumber.hashValue) | 1 << 63, radix: 16)
    }

    /// Now, as the header `Date` says it.
    var date: String {
        let second = time(nil)
        if second != self.dateAndSecond.1 { self.dateAndSecond = (HTTPDate.text(second), second) }
        return self.dateAndSecond.0
    }
}

@available(*, unavailable)
extension GatewayLoop: Sendable {}

/// Waits until the client has chosen a protocol.
private final class ProtocolChoice: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer

    private let speak: (String) throws -> Void

    init(speak: @escaping (String) throws -> Void) { self.speak = speak }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard let secured = event as? TLSHandshakeCompleted else {
            context.fireUserInboundEventTriggered(event)
            return
        }
        do {
            try self.speak(secured.alpn)
            context.pipeline.syncOperations.removeHandler(self, promise: nil)
        } catch {
            context.close(promise: nil)
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }
}
