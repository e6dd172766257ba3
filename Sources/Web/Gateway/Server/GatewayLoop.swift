internal import BanderaCrypto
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
    private var unflushed: [any Flushable] = []
    private var buffers: [[UInt8]] = []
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
                let outlet = Outlet(channel, tls: secured, on: self)
                guard protocolName != "h2" else {
                    return try pipeline.addHandler(HTTP2Connection(outlet, tls: secured, on: self))
                }
                try secured.allowHalfClosure()
                let connection = HTTP1Connection(outlet, on: self)
                try pipeline.addHandler(ByteToMessageHandler(HTTP1Decoder(before: connection)))
                try pipeline.addHandler(connection)
            }
        )
    }

    /// Treats a connection as one of HTTP/1.1, with its timeouts, until its first bytes say otherwise.
    private func acceptPlain(_ channel: any Channel) throws {
        let pipeline = channel.pipeline.syncOperations
        let outlet = Outlet(channel, tls: nil, on: self)
        let connection = HTTP1Connection(outlet, on: self)
        try pipeline.addHandler(
            PrefaceChoice { [self] isHTTP2 in
                guard isHTTP2 else {
                    try channel.syncOptions?.setOption(.allowRemoteHalfClosure, value: true)
                    let decoder = ByteToMessageHandler(HTTP1Decoder(before: connection))
                    return try pipeline.addHandler(decoder, position: .before(connection))
                }
                try pipeline.addHandler(HTTP2Connection(outlet, tls: nil, on: self))
                pipeline.removeHandler(connection, promise: nil)
            }
        )
        try pipeline.addHandler(connection)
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
        guard self.isDraining, self.exchanges.isEmpty else { return }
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
    func flushSoon(_ connection: any Flushable) {
        self.unflushed.append(connection)
        guard self.unflushed.count == 1 else { return }
        self.eventLoop.assumeIsolated().execute {
            var connections = exchange(&self.unflushed, with: [])
            for connection in connections { connection.flush() }
            connections.removeAll(keepingCapacity: true)
            if self.unflushed.isEmpty { self.unflushed = connections }
        }
    }

    /// An empty buffer for responses.
    func borrowBuffer() -> [UInt8] {
        var buffer = self.buffers.popLast() ?? []
        buffer.reserveCapacity(1 << 10)
        return buffer
    }

    func takeBack(_ buffer: consuming [UInt8]) {
        guard buffer.capacity <= GatewayLimits.bufferBytesMax,
            self.buffers.count < GatewayLimits.buffersMax
        else { return }
        buffer.removeAll(keepingCapacity: true)
        self.buffers.append(buffer)
    }

    // MARK: Stopping

    /// Lets open requests end; the future succeeds when all connections are gone.
    package func drain(grace: TimeAmount) -> EventLoopFuture<Void> {
        if let drained = self.drained { return drained.futureResult }
        let drained = self.eventLoop.makePromise(of: Void.self)
        self.drained = drained
        self.isDraining = true
        for exchange in self.exchanges { exchange.drain() }
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        let cut = self.eventLoop.scheduleTask(in: grace) {
            for exchange in bound.value.exchanges { exchange.cut() }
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
        // unlike a random number it needs no system call.
        self.requestNumber &+= 1
        let hash = self.requestNumber.hashValue
        let bytes = InlineArray<8, UInt8> { UInt8(truncatingIfNeeded: hash >> (8 * $0)) }
        return bytes.span.hexadecimal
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
