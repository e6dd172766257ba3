internal import BanderaWire
internal import Doors
internal import GRPCProtocol
internal import HTTP2
internal import NIOCore
internal import Service

/// Reads and writes the messages of one gRPC call.
final class GRPCStream: HTTP2StreamHandler, Exchange {
    private let door: GRPCDoor
    private let connection: HTTP2Connection
    private let stream: HTTP2Stream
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

    init(_ call: GRPCCall, on stream: HTTP2Stream, door: GRPCDoor) {
        self.stream = stream
        self.door = door
        self.call = call
        self.connection = call.connection
        self.reader = GRPCMessageReader(bytesMax: call.method?.requestBytesMax ?? 0)
        self.patience = call.startedAt + GatewayLimits.receiveTimeout
        call.stream = self
    }

    func closed() {
        self.countUnsent()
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

    func received(_ body: consuming [UInt8], isLast: Bool) {
        self.hasRequestEnded = isLast
        guard let call = self.call, !self.isDelivered else { return }
        self.reader.append(body)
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
        self.beginResponse()
        self.connection.session.send(message, on: self.stream)
        self.countUnsent()
        self.end(.ok)
    }

    /// Sends a message of a stream that cannot wait for its client, and ends it if too much is unread.
    func sendOwn(_ message: ByteBuffer) {
        guard self.connection.unsentBytes <= GatewayLimits.responseBytesDefault || self.isWritable
        else { return self.abort(.unread) }
        self.beginResponse()
        self.connection.push(message, on: self.stream)
        self.countUnsent()
    }

    /// Sends a frame of a watch; `false` if the client has not read the earlier ones.
    func push(_ message: ByteBuffer) -> Bool {
        guard self.call != nil, self.isWritable else {
            self.isBlocked = true
            return false
        }
        self.beginResponse()
        self.connection.push(message, on: self.stream)
        return true
    }

    func drained(wasFull: Bool) {
        self.countUnsent()
        guard self.isBlocked, let call = self.call else { return }
        self.isBlocked = false
        self.later { $0.resumeWatch(of: call) }
    }

    var isWritable: Bool { self.stream.isWritable }

    private var hasRoom: Bool {
        self.connection.unsentBytes <= GatewayLimits.connectionUnsentBytesMax
    }

    /// The frames of a watch do not count, because all watches share them.
    private func countUnsent() {
        self.connection.unsentBytes += self.stream.unsentBytes - self.unsentBytes
        self.unsentBytes = self.stream.unsentBytes
    }

    private func beginResponse() {
        guard !self.hasBegunResponse, let call = self.call else { return }
        self.connection.session.respond(to: self.stream, self.head(of: call, .ok), hasBody: true)
    }

    /// Ends the call; without a message before, the response is a single frame.
    func end(_ status: Status) {
        guard let call = self.detach() else { return }
        let trailers =
            status.code == .ok ? Self.success : status.trailers(reason: status.word.uppercased())
        // A slow client has the more time, the longer the response is.
        let unsent = self.stream.unsentBytes
        self.patience =
            self.connection.loop.eventLoop.now
            + .seconds(Int64(unsent / GatewayLimits.sentBytesPerSecondMin))
            + (unsent == 0 && self.connection.isWritable
                ? GatewayLimits.lingerTimeout : GatewayLimits.keepAliveTimeout)
        let session = self.connection.session
        if self.hasBegunResponse {
            session.end(self.stream, trailers: trailers)
        } else {
            session.respond(to: self.stream, self.head(of: call, status) + trailers, hasBody: false)
        }
        self.connection.flushSoon()
    }

    private static let success: [WebResponse.Field] = [("grpc-status", "0")]

    private func head(of call: GRPCCall, _ status: Status) -> [WebResponse.Field] {
        self.hasBegunResponse = true
        self.door.responds(to: call, status.httpStatus)
        var headers: [WebResponse.Field] = []
        headers.reserveCapacity(10)
        headers.append((":status", "200"))
        headers.append(("content-type", "application/grpc"))
        headers.append(("grpc-accept-encoding", "gzip"))
        if call.compresses { headers.append(("grpc-encoding", "gzip")) }
        headers += self.connection.loop.commonHeaders
        if call.isStale { headers.append(NodeHeaders.stale) }
        if call.isReplayed { headers.append(("idempotent-replayed", "true")) }
        headers.append(("x-request-id", call.requestID))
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
            if self.patience < now { self.cut() }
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

    func cut() { self.connection.reset(self.stream) }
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
