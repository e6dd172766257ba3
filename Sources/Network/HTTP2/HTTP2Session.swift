internal import BanderaValues
internal import CNGHTTP2
package import NIOCore

/// The server's side of an HTTP/2 connection, by nghttp2.
///
/// It performs no I/O and reads no clock: bytes come in by `receive`, and go out by `produce`.
package final class HTTP2Session {
    /// The purposes of the server's pings.
    enum Ping: UInt8 { case liveness, shutdown }

    /// The frames that may wait for a client that does not read, for each allowed stream.
    private static let queuedFramesPerStream = 8

    /// The streams that the client has cancelled or broken, and its frames that carry no request; the owner limits them.
    package var counts = (resets: 0, controlFrames: 0)
    /// Whether the last `ping` has no answer yet.
    package internal(set) var awaitsPing = false

    let streamsMax: Int
    let headBytesMax: Int
    /// Keeps the streams alive that nghttp2 points to.
    var streams: [Int32: HTTP2Stream] = [:]
    /// The streams that have news for their handlers.
    var arrived: [HTTP2Stream] = []
    private var raw: OpaquePointer?
    private var hasAnnounced = false
    private var isShuttingDown = false

    /// - Parameters:
    ///   - streamsMax: further streams are refused.
    ///   - headBytesMax: the limit of a request's headers.
    package init(streamsMax: Int, headBytesMax: Int) {
        (self.streamsMax, self.headBytesMax) = (streamsMax, headBytesMax)
        var raw: OpaquePointer?
        let owner = Unmanaged.passUnretained(self).toOpaque()
        let result = nghttp2_session_server_new2(&raw, Self.callbacks, owner, Self.options)
        precondition(result == 0, "no memory for a session of HTTP/2")
        self.raw = raw
        // With a limit of streams, nghttp2 ends the connection for one too many, where RFC 9113, section
        // 5.1.2, prescribes a stream error. So its own settings are dropped, and `announce` writes others.
        var dropped: UnsafePointer<UInt8>?
        nghttp2_submit_settings(raw, 0, nil, 0)
        while nghttp2_session_mem_send(raw, &dropped) > 0 {}
    }

    deinit { nghttp2_session_del(self.raw) }

    /// Whether a request or a response is under way.
    package var isBusy: Bool { self.streams.values.contains { $0.handler != nil } }

    /// Whether all frames are produced, and the connection is to be closed.
    package var isOver: Bool {
        nghttp2_session_want_read(self.raw) == 0 && nghttp2_session_want_write(self.raw) == 0
    }

    // MARK: Bytes

    /// Reads frames; after `false`, the session MUST only be closed.
    package func receive(_ bytes: ByteBuffer) -> Bool {
        let result = bytes.withUnsafeReadableBytes {
            let start = $0.baseAddress?.assumingMemoryBound(to: UInt8.self)
            return nghttp2_session_mem_recv(self.raw, start, $0.count)
        }
        return result >= 0
            && nghttp2_session_get_outbound_queue_size(self.raw)
                <= self.streamsMax * Self.queuedFramesPerStream
    }

    /// Hands what has arrived to the streams' handlers, which `open` makes.
    ///
    /// A stream that was reset in the same read costs no work.
    package func deliver(open: (HTTP2Stream) -> any HTTP2StreamHandler) {
        var arrived = exchange(&self.arrived, with: [])
        for stream in arrived where !stream.isClosed {
            stream.hasNews = false
            let handler = stream.handler ?? open(stream)
            guard !stream.isClosed else {
                handler.closed()
                continue
            }
            stream.handler = handler
            handler.received(exchange(&stream.body, with: []), isLast: stream.hasRequestEnded)
        }
        arrived.removeAll(keepingCapacity: true)
        if self.arrived.isEmpty { self.arrived = arrived }
    }

    /// Appends frames until `output` has `limit` bytes, and returns whether more may wait.
    package func produce(into output: inout [UInt8], limit: Int) -> Bool {
        if !exchange(&self.hasAnnounced, with: true) { self.announce(into: &output) }
        while output.count < limit {
            var start: UnsafePointer<UInt8>?
            let count = nghttp2_session_mem_send(self.raw, &start)
            guard count > 0 else { return false }
            output.append(contentsOf: UnsafeBufferPointer(start: start, count: count))
        }
        return true
    }

    private func announce(into output: inout [UInt8]) {
        let settings = [
            (NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, self.streamsMax),
            (NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE, self.headBytesMax),
        ]
        output += [
            0, 0, UInt8(6 * settings.count), UInt8(NGHTTP2_SETTINGS.rawValue), 0, 0, 0, 0, 0,
        ]
        for (id, value) in settings {
            output += [0, UInt8(id.rawValue)]
            withUnsafeBytes(of: UInt32(value).bigEndian) { output += $0 }
        }
    }

    // MARK: Responses

    /// Tells the client to send the body that it has asked about.
    package func proceed(_ stream: HTTP2Stream) {
        guard !stream.isClosed else { return }
        Self.submit([(":status", "100")]) {
            nghttp2_submit_headers(self.raw, 0, stream.id, nil, $0, $1, nil)
        }
    }

    /// Begins a response, whose first field is `:status`; one with a body needs `end`.
    package func respond(to stream: HTTP2Stream, _ fields: [HTTP2Stream.Field], hasBody: Bool) {
        guard !stream.isClosed else { return }
        withUnsafePointer(to: Self.provider) { provider in
            Self.submit(fields) {
                nghttp2_submit_response(self.raw, stream.id, $0, $1, hasBody ? provider : nil)
            }
        }
    }

    /// Queues a part of the body, without copying it.
    package func send(_ bytes: ByteBuffer, on stream: HTTP2Stream) {
        guard !stream.isClosed, stream.trailers == nil else { return }
        stream.enqueue(bytes)
        self.resume(stream)
    }

    /// Ends a response after its queued parts.
    package func end(_ stream: HTTP2Stream, trailers: [HTTP2Stream.Field] = []) {
        guard !stream.isClosed else { return }
        stream.trailers = trailers
        guard stream.isDeferred, !trailers.isEmpty else { return self.resume(stream) }
        // Nothing is queued, so they need not wait for the window of flow control.
        Self.submit(trailers) { nghttp2_submit_trailer(self.raw, stream.id, $0, $1) }
    }

    /// Gives a stream up; a client that has the whole response is only asked to stop sending.
    package func reset(_ stream: HTTP2Stream) {
        guard !stream.isClosed else { return }
        let isAnswered = nghttp2_session_get_stream_local_close(self.raw, stream.id) == 1
        let code = isAnswered ? NGHTTP2_NO_ERROR : NGHTTP2_CANCEL
        nghttp2_submit_rst_stream(self.raw, 0, stream.id, code.rawValue)
        stream.close()
    }

    private func resume(_ stream: HTTP2Stream) {
        guard exchange(&stream.isDeferred, with: false) else { return }
        nghttp2_session_resume_data(self.raw, stream.id)
    }

    /// Passes fields to a function of nghttp2, which copies them.
    static func submit(
        _ fields: [HTTP2Stream.Field],
        to function: (UnsafePointer<nghttp2_nv>?, Int) -> Int32
    ) {
        let size = fields.reduce(1) { $0 + $1.name.utf8.count + $1.value.utf8.count }
        withUnsafeTemporaryAllocation(of: UInt8.self, capacity: size) { texts in
            var free = texts
            func copy(_ text: String) -> UnsafeMutablePointer<UInt8>? {
                let count = text.withBytes {
                    $0.withUnsafeBufferPointer { free.initialize(fromContentsOf: $0) }
                }
                defer { free = UnsafeMutableBufferPointer(rebasing: free[count...]) }
                return free.baseAddress
            }
            withUnsafeTemporaryAllocation(of: nghttp2_nv.self, capacity: fields.count) { list in
                for (index, (name, value)) in fields.enumerated() {
                    // A value that never repeats would only push others out of the table.
                    let isUnique = name.isSame(as: "x-request-id")
                    list[index] = nghttp2_nv(
                        name: copy(name),
                        value: copy(value),
                        namelen: name.utf8.count,
                        valuelen: value.utf8.count,
                        flags: isUnique ? UInt8(NGHTTP2_NV_FLAG_NO_INDEX.rawValue) : 0
                    )
                }
                _ = function(list.baseAddress, fields.count)
            }
        }
    }

    // MARK: The connection

    /// Asks the client for a sign of life.
    package func ping() {
        self.awaitsPing = true
        self.submit(.liveness)
    }

    /// Lets the open streams end, also those that are on their way, and has the client open no more.
    package func shutDown() {
        guard !exchange(&self.isShuttingDown, with: true) else { return }
        nghttp2_submit_shutdown_notice(self.raw)
    }

    /// Ends the connection of a client that causes too much work.
    package func refuseFlood() {
        nghttp2_session_terminate_session(self.raw, NGHTTP2_ENHANCE_YOUR_CALM.rawValue)
    }

    /// Closes all streams, because the connection is gone.
    package func close() { for stream in self.streams.values { stream.close() } }

    func submit(_ ping: Ping) {
        nghttp2_submit_ping(self.raw, 0, [UInt8](repeating: ping.rawValue, count: 8))
    }

    func answered(_ ping: Ping) {
        self.awaitsPing = false
        guard ping == .shutdown, self.isShuttingDown else { return }
        let last = nghttp2_session_get_last_proc_stream_id(self.raw)
        nghttp2_submit_goaway(self.raw, 0, last, NGHTTP2_NO_ERROR.rawValue, nil, 0)
    }
}

@available(*, unavailable)
extension HTTP2Session: Sendable {}
