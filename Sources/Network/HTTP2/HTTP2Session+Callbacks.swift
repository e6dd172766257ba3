internal import CNGHTTP2

/// The functions that nghttp2 calls. They only collect, so that no request is served within the library.
extension HTTP2Session {
    // Each session copies these two, and nothing changes them.
    nonisolated(unsafe) static let options: OpaquePointer? = {
        var options: OpaquePointer?
        precondition(nghttp2_option_new(&options) == 0, "no memory for nghttp2")
        nghttp2_option_set_no_closed_streams(options, 1)
        // Its rules of HTTP reject a request without a host, such as the health check of HAProxy.
        nghttp2_option_set_no_http_messaging(options, 1)
        cnghttp2_option_allow_resets(options)
        return options
    }()

    nonisolated(unsafe) static let callbacks: OpaquePointer? = {
        var all: OpaquePointer?
        precondition(nghttp2_session_callbacks_new(&all) == 0, "no memory for nghttp2")
        nghttp2_session_callbacks_set_on_begin_headers_callback(all, beganHeaders)
        nghttp2_session_callbacks_set_on_header_callback(all, receivedHeader)
        nghttp2_session_callbacks_set_on_begin_frame_callback(all) { _, head, owner in
            if head?.pointee.isOverhead == true { session(owner)?.counts.controlFrames += 1 }
            return 0
        }
        nghttp2_session_callbacks_set_on_data_chunk_recv_callback(all) {
            raw,
            _,
            id,
            start,
            count,
            _ in
            guard let stream = stream(id, of: raw), !stream.isClosed else { return 0 }
            stream.body.append(contentsOf: UnsafeBufferPointer(start: start, count: count))
            return 0
        }
        nghttp2_session_callbacks_set_on_frame_recv_callback(all, receivedFrame)
        nghttp2_session_callbacks_set_on_frame_send_callback(all, sentFrame)
        nghttp2_session_callbacks_set_on_stream_close_callback(all) { raw, id, _, owner in
            nghttp2_session_set_stream_user_data(raw, id, nil)
            let stream = session(owner)?.streams.removeValue(forKey: id)
            stream?.close()
            return 0
        }
        return all
    }()

    /// The source from which nghttp2 takes the body of a response, as far as flow control allows.
    static var provider: nghttp2_data_provider {
        nghttp2_data_provider(source: nghttp2_data_source()) { raw, id, start, room, flags, _, _ in
            let deferred = Int(NGHTTP2_ERR_DEFERRED.rawValue)
            guard let stream = stream(id, of: raw), !stream.isClosed else { return deferred }
            let count = stream.dequeue(
                into: UnsafeMutableRawBufferPointer(start: start, count: room)
            )
            guard stream.unsentBytes == 0, let trailers = stream.trailers else {
                stream.isDeferred = count == 0
                return count == 0 ? deferred : count
            }
            flags?.pointee |= NGHTTP2_DATA_FLAG_EOF.rawValue
            guard !trailers.isEmpty else { return count }
            flags?.pointee |= NGHTTP2_DATA_FLAG_NO_END_STREAM.rawValue
            HTTP2Session.submit(trailers) { nghttp2_submit_trailer(raw, id, $0, $1) }
            return count
        }
    }
}

private typealias Frame = UnsafePointer<nghttp2_frame>

extension Frame {
    fileprivate var kind: nghttp2_frame_type { nghttp2_frame_type(UInt32(self.pointee.hd.type)) }
    fileprivate var streamID: Int32 { self.pointee.hd.stream_id }
    /// Whether it has the headers of a request; trailers are ignored.
    fileprivate var isRequest: Bool {
        self.kind == NGHTTP2_HEADERS && self.pointee.headers.cat == NGHTTP2_HCAT_REQUEST
    }

    fileprivate func has(_ flag: nghttp2_flag) -> Bool {
        UInt32(self.pointee.hd.flags) & flag.rawValue != 0
    }
}

extension nghttp2_frame_hd {
    /// Whether the frame neither begins a request, nor moves a body or its end.
    fileprivate var isOverhead: Bool {
        switch nghttp2_frame_type(UInt32(self.type)) {
        case NGHTTP2_HEADERS, NGHTTP2_WINDOW_UPDATE: false
        case NGHTTP2_DATA:
            self.length == 0 && UInt32(self.flags) & NGHTTP2_FLAG_END_STREAM.rawValue == 0
        default: true
        }
    }
}

private func session(_ owner: UnsafeMutableRawPointer?) -> HTTP2Session? {
    owner.map { Unmanaged.fromOpaque($0).takeUnretainedValue() }
}

private func stream(_ id: Int32, of raw: OpaquePointer?) -> HTTP2Stream? {
    nghttp2_session_get_stream_user_data(raw, id).map {
        Unmanaged.fromOpaque($0).takeUnretainedValue()
    }
}

private func beganHeaders(
    _ raw: OpaquePointer?,
    _ frame: Frame?,
    _ owner: UnsafeMutableRawPointer?
) -> Int32 {
    guard let frame, frame.isRequest, let session = session(owner) else { return 0 }
    guard session.streams.count < session.streamsMax else {
        nghttp2_submit_rst_stream(raw, 0, frame.streamID, NGHTTP2_REFUSED_STREAM.rawValue)
        return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE.rawValue
    }
    let stream = HTTP2Stream(id: frame.streamID, headBytesMax: session.headBytesMax)
    session.streams[stream.id] = stream
    nghttp2_session_set_stream_user_data(
        raw,
        stream.id,
        Unmanaged.passUnretained(stream).toOpaque()
    )
    return 0
}

private func receivedHeader(
    _ raw: OpaquePointer?,
    _ frame: Frame?,
    _ name: UnsafePointer<UInt8>?,
    _ nameCount: Int,
    _ value: UnsafePointer<UInt8>?,
    _ valueCount: Int,
    _: UInt8,
    _: UnsafeMutableRawPointer?
) -> Int32 {
    guard let frame, let stream = stream(frame.streamID, of: raw) else { return 0 }
    guard stream.countHeader(bytes: nameCount + valueCount) else {
        return NGHTTP2_ERR_CALLBACK_FAILURE.rawValue
    }
    guard frame.isRequest, !stream.isHeadTooLarge else { return 0 }
    guard nghttp2_check_header_name(name, nameCount) != 0,
        nghttp2_check_header_value(value, valueCount) != 0,
        stream.addHeader(
            UnsafeBufferPointer(start: name, count: nameCount),
            UnsafeBufferPointer(start: value, count: valueCount)
        )
    else {
        nghttp2_submit_rst_stream(raw, 0, stream.id, NGHTTP2_PROTOCOL_ERROR.rawValue)
        stream.close()
        return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE.rawValue
    }
    return 0
}

private func sentFrame(
    _: OpaquePointer?,
    _ frame: Frame?,
    _ owner: UnsafeMutableRawPointer?
) -> Int32 {
    guard let frame else { return 0 }
    switch frame.kind {
    // A ping overtakes all queued frames, and this one must follow the notice of a shutdown.
    case NGHTTP2_GOAWAY where frame.pointee.goaway.last_stream_id == .max:
        session(owner)?.submit(.shutdown)
    case NGHTTP2_RST_STREAM:
        switch nghttp2_error_code(frame.pointee.rst_stream.error_code) {
        case NGHTTP2_NO_ERROR, NGHTTP2_CANCEL, NGHTTP2_REFUSED_STREAM: break
        default: session(owner)?.counts.resets += 1
        }
    default: break
    }
    return 0
}

private func receivedFrame(
    _ raw: OpaquePointer?,
    _ frame: Frame?,
    _ owner: UnsafeMutableRawPointer?
) -> Int32 {
    guard let frame, let session = session(owner) else { return 0 }
    switch frame.kind {
    case NGHTTP2_HEADERS, NGHTTP2_DATA:
        guard let stream = stream(frame.streamID, of: raw) else { break }
        if frame.isRequest { stream.endHead() }
        stream.hasRequestEnded = frame.has(NGHTTP2_FLAG_END_STREAM)
        if !exchange(&stream.hasNews, with: true) { session.arrived.append(stream) }
    case NGHTTP2_RST_STREAM: session.counts.resets += 1
    case NGHTTP2_PING where frame.has(NGHTTP2_FLAG_ACK):
        HTTP2Session.Ping(rawValue: frame.pointee.ping.opaque_data.0).map(session.answered)
    default: break
    }
    return 0
}
