internal import BanderaWire
internal import Doors
internal import GRPCProtocol
internal import NIOCore
internal import NIOHPACK
internal import NIOHTTP2
internal import Service

/// Reads and writes the HTTP/2 frames of one gRPC call.
final class GRPCStream: ChannelInboundHandler, Exchange {
    typealias InboundIn = HTTP2Frame.FramePayload
    typealias OutboundOut = HTTP2Frame.FramePayload

    private let door: GRPCDoor
    private let connection: HTTP2Connection
    private var context: ChannelHandlerContext?
    /// `nil` once the call has ended; the stream stays until both sides have sent everything.
    private var call: GRPCCall?
    /// `nil` until the metadata was accepted.
    private var method: GRPCMethod?
    private var reader: GRPCMessageReader
    /// The message of a method that takes one, until the request ends.
    private var onlyMessage: GRPCMessage?
    private(set) var hasRequestEnded = false
    /// Whether the door has all that the client will send.
    private var isDelivered = false
    private var hasBegunResponse = false
    /// Whether a watch waits for room.
    private var isBlocked = false
    /// When the stream is given up, if its request has not arrived or its response was not read.
    private var patience: NIODeadline
    /// This stream's part of the connection's counts.
    private var receivedBytes = 0
    private var unsentBytes = 0
    var slot = -1

    init(_ call: GRPCCall, door: GRPCDoor) {
        self.door = door
        self.call = call
        self.connection = call.connection
        self.reader = GRPCMessageReader(bytesMax: call.method?.requestBytesMax ?? 0)
        self.patience = call.startedAt + GatewayLimits.receiveTimeout
        call.stream = self
    }

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        self.connection.loop.add(self)
    }

    func handlerRemoved(context: ChannelHandlerContext) { self.close() }

    func channelInactive(context: ChannelHandlerContext) { self.close() }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { self.cut() }

    private func close() {
        self.context = nil
        self.connection.unsentBytes -= self.unsentBytes
        self.unsentBytes = 0
        if let call = self.detach() { self.later { $0.abandon(call) } }
        if self.slot >= 0 { self.connection.loop.remove(self) }
    }

    /// Separates the stream from its call, and frees what has arrived.
    private func detach() -> GRPCCall? {
        guard let call = self.call.take() else { return nil }
        call.stream = nil
        (self.reader, self.onlyMessage) = (GRPCMessageReader(bytesMax: 0), nil)
        self.countReceived()
        return call
    }

    /// Tells the door in a later turn: the host may be in the middle of the write that led to the news.
    private func later(_ tell: @escaping (GRPCDoor) -> Void) {
        self.connection.loop.tell { [door] _ in tell(door) }
    }

    // MARK: Requests

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch self.unwrapInboundIn(data) {
        case .headers(let frame): self.hasRequestEnded = frame.endStream
        case .data(let frame):
            self.hasRequestEnded = frame.endStream
            guard self.call != nil, case .byteBuffer(let bytes) = frame.data else { return }
            self.reader.append(Array(buffer: bytes))
        case .rstStream: self.close()
        default: break
        }
    }

    /// Acts only now, so that a call that was cancelled in the same read costs no work.
    func channelReadComplete(context: ChannelHandlerContext) {
        guard let call = self.call, !self.isDelivered, self.connection.channel.isActive else {
            return
        }
        do throws(Status) {
            let method: GRPCMethod
            if let known = self.method { method = known } else { method = try call.prepare() }
            self.method = method
            try self.check(call, at: self.connection.loop.eventLoop.now)
            if method.takesStream {
                try self.deliverStream(of: call)
            } else {
                try self.deliverOnlyMessage(of: call)
            }
            try self.checkMemory(of: call)
        } catch {
            self.abort(error)
        }
        if self.connection.loop.isDraining { self.drain() }
    }

    private func deliverStream(of call: GRPCCall) throws(Status) {
        while let message = try self.reader.next() {
            self.patience = .distantFuture
            try self.door.received(message, of: call)
        }
        guard self.hasRequestEnded, call.isOpen else { return }
        try self.reader.checkEnd()
        self.isDelivered = true
        try self.door.requestEnded(call)
    }

    private func deliverOnlyMessage(of call: GRPCCall) throws(Status) {
        if self.onlyMessage == nil { self.onlyMessage = try self.reader.next() }
        guard self.onlyMessage == nil || self.reader.count == 0 else { throw .notOneMessage }
        guard self.hasRequestEnded else { return }
        try self.reader.checkEnd()
        guard let message = self.onlyMessage.take() else { throw .notOneMessage }
        (self.isDelivered, self.patience) = (true, .distantFuture)
        try self.door.received(message, of: call)
    }

    /// Limits the incomplete requests of a connection, and keeps no large one for a stranger.
    private func checkMemory(of call: GRPCCall) throws(Status) {
        let before = self.receivedBytes
        self.countReceived()
        guard self.receivedBytes > before else { return }
        guard self.connection.receivedBytes <= GatewayLimits.connectionReceivedBytesMax else {
            throw .tooManyLargeRequests
        }
        if self.receivedBytes > GatewayLimits.anonymousMessageBytesMax {
            self.door.refuseUnlessAuthenticated(call)
        }
    }

    private func countReceived() {
        let count = self.reader.count + (self.onlyMessage?.bytes.count ?? 0)
        self.connection.receivedBytes += count - self.receivedBytes
        self.receivedBytes = count
    }

    // MARK: Responses

    /// Ends the call with its only message.
    func answer(_ message: ByteBuffer) {
        // The response to a write is small, and must not be lost once the write is committed.
        guard message.readableBytes <= GatewayLimits.anonymousMessageBytesMax || self.hasRoom else {
            return self.end(.unread)
        }
        self.count(unsent: message.readableBytes)
        self.write(message, promise: nil)
        self.end(.ok)
    }

    /// Sends a message of a stream that cannot wait for its client, and ends it if too much is unread.
    func sendOwn(_ message: ByteBuffer) {
        guard let context = self.context else { return }
        guard self.connection.unsentBytes <= GatewayLimits.responseBytesDefault || self.isWritable
        else { return self.abort(.unread) }
        // A queued frame takes memory however short it is.
        let count = message.readableBytes + GatewayLimits.queuedFrameBytes
        self.count(unsent: count)
        let written = context.eventLoop.makePromise(of: Void.self)
        written.futureResult.assumeIsolated().whenComplete { _ in self.count(unsent: -count) }
        self.write(message, promise: written)
        context.flush()
    }

    /// Sends a frame of a watch; `false` if the client has not read the earlier ones.
    func push(_ message: ByteBuffer) -> Bool {
        guard self.call != nil, self.isWritable else {
            self.isBlocked = true
            return false
        }
        self.write(message, promise: nil)
        self.context?.flush()
        return true
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        guard self.isBlocked, self.isWritable, let call = self.call else { return }
        self.isBlocked = false
        self.later { $0.resumeWatch(of: call) }
    }

    var isWritable: Bool { self.context?.channel.isWritable ?? false }

    private var hasRoom: Bool {
        self.connection.unsentBytes <= GatewayLimits.connectionUnsentBytesMax
    }

    private func count(unsent count: Int) {
        guard self.context != nil else { return }
        self.unsentBytes += count
        self.connection.unsentBytes += count
    }

    private func write(_ message: ByteBuffer, promise: EventLoopPromise<Void>?) {
        if !self.hasBegunResponse, let call = self.call {
            self.write(self.head(of: call, .ok), endsStream: false)
        }
        guard let context = self.context else { return promise?.succeed() ?? () }
        context.write(
            self.wrapOutboundOut(.data(.init(data: .byteBuffer(message)))),
            promise: promise
        )
    }

    private func write(_ headers: HPACKHeaders, endsStream: Bool) {
        self.context?.write(
            self.wrapOutboundOut(.headers(.init(headers: headers, endStream: endsStream))),
            promise: nil
        )
    }

    /// Ends the call; without a message before, the response is a single frame.
    func end(_ status: Status) {
        guard let call = self.detach() else { return }
        var headers = self.hasBegunResponse ? HPACKHeaders() : self.head(of: call, status)
        if status.code == .ok {
            headers.add(name: "grpc-status", value: "0")
        } else {
            for (name, value) in status.trailers(reason: status.word.uppercased()) {
                headers.add(name: name, value: value, indexing: .nonIndexable)
            }
        }
        // A slow client has the more time, the longer the response is.
        let seconds = Int64(self.unsentBytes / GatewayLimits.sentBytesPerSecondMin)
        let isSent = self.unsentBytes == 0 && self.isWritable
        self.patience =
            self.connection.loop.eventLoop.now + .seconds(seconds)
            + (isSent ? GatewayLimits.lingerTimeout : GatewayLimits.keepAliveTimeout)
        self.write(headers, endsStream: true)
        self.context?.flush()
    }

    private func head(of call: GRPCCall, _ status: Status) -> HPACKHeaders {
        self.hasBegunResponse = true
        self.door.responds(to: call, status.httpStatus)
        var headers = HPACKHeaders()
        headers.reserveCapacity(10)
        headers.add(name: ":status", value: "200")
        headers.add(name: "content-type", value: "application/grpc")
        headers.add(name: "grpc-accept-encoding", value: "gzip")
        if call.compresses { headers.add(name: "grpc-encoding", value: "gzip") }
        for (name, value) in self.connection.loop.commonHeaders {
            headers.add(name: name, value: value)
        }
        if call.isStale {
            headers.add(name: NodeHeaders.stale.name, value: NodeHeaders.stale.value)
        }
        if call.isReplayed { headers.add(name: "idempotent-replayed", value: "true") }
        headers.add(name: "x-request-id", value: call.requestID, indexing: .nonIndexable)
        return headers
    }

    // MARK: Time and trouble

    /// Ends a call that the host may still work on.
    private func abort(_ status: Status) {
        guard let call = self.call else { return }
        self.door.abandon(call)
        self.end(status)
    }

    private func check(_ call: GRPCCall, at now: NIODeadline) throws(Status) {
        try self.connection.checkCertificate()
        guard now < call.deadline else { throw .deadlinePassed }
    }

    /// Clients end a call at its deadline themselves, so the node's own check need not be exact.
    func tick(_ now: NIODeadline) {
        guard let call = self.call else {
            guard self.patience < now else { return }
            self.patience = .distantFuture
            // A client that has the whole response is only asked to stop sending.
            let code: HTTP2ErrorCode = self.hasRequestEnded ? .cancel : .noError
            self.context?.writeAndFlush(self.wrapOutboundOut(.rstStream(code)), promise: nil)
            return
        }
        do throws(Status) {
            try self.check(call, at: now)
            guard now < self.patience else { throw .receivedTooSlowly }
        } catch {
            self.abort(error)
        }
    }

    func drain() {
        guard let call = self.call, call.isHeld else { return }
        self.door.stopping(call)
        self.abort(.shuttingDown)
    }

    func cut() { self.context?.close(promise: nil) }
}

@available(*, unavailable)
extension GRPCStream: Sendable {}

extension Status {
    /// gRPC prescribes this code for a wrong number of messages.
    fileprivate static let notOneMessage = Status(
        code: .unimplemented,
        message: "this method takes exactly one request message",
        detail: ErrorDetail(reason: .malformedMessage)
    )

    fileprivate static let deadlinePassed = Status(
        code: .deadlineExceeded,
        message: "the deadline of the call has passed: a change may still be made",
        detail: ErrorDetail(reason: .requestTimeout)
    )

    fileprivate static let unread = Status.overloaded(
        "too many responses on this connection are unread"
    )

    static func overloaded(_ cause: String) -> Status {
        Status(
            code: .resourceExhausted,
            message: "\(cause); make fewer calls at the same time",
            detail: ErrorDetail(reason: .overloaded, retryAfterMilliseconds: 1_000)
        )
    }
}
