internal import BanderaValues
internal import NIOCore

/// Serves one stream.
package protocol HTTP2StreamHandler: AnyObject {
    /// More of the request has arrived: a part of the body, or its end.
    func received(_ body: consuming [UInt8], isLast: Bool)
    /// All queued bytes are sent; MUST NOT call the session.
    func drained(wasFull: Bool)
    /// The stream has ended or was reset; MUST NOT call the session.
    func closed()
}

/// One request of an ``HTTP2Session``, and the unsent part of its response.
package final class HTTP2Stream {
    package typealias Field = (name: String, value: String)

    /// The memory of a queued part besides its content.
    private static let partBytes = 256
    /// The queued bytes from which a stream is not writable.
    private static let fullBytes = 32 << 10

    package private(set) var method = ""
    package private(set) var path = ""
    /// The headers, with the authority as `host`.
    package private(set) var headers: [Field] = []
    /// Whether some headers were dropped, because they exceed the limit.
    package var isHeadTooLarge: Bool { self.headBytes > self.headBytesMax }
    /// About the memory that the queued part of the response takes.
    package private(set) var unsentBytes = 0

    let id: Int32
    var handler: (any HTTP2StreamHandler)?
    /// The part of the body that the handler has not seen.
    var body: [UInt8] = []
    var hasRequestEnded = false
    var hasNews = false
    var isClosed = false
    /// The end of the response; `nil` while it goes on.
    var trailers: [Field]?
    /// Whether nghttp2 waits to be told of more bytes.
    var isDeferred = false
    private var authority: String?
    private var headBytes = 0
    private let headBytesMax: Int
    private var parts: [ByteBuffer] = []
    private var wasFull = false

    init(id: Int32, headBytesMax: Int) {
        (self.id, self.headBytesMax) = (id, headBytesMax)
        self.headers.reserveCapacity(8)
    }

    /// Whether the client keeps up.
    package var isWritable: Bool { !self.isClosed && !self.wasFull }

    /// Counts a header or a trailer (RFC 9113, section 6.5.2); `false` if they are too many even to be skipped.
    func countHeader(bytes: Int) -> Bool {
        self.headBytes += bytes + 32
        return self.headBytes <= 2 * self.headBytesMax
    }

    /// Keeps a header; `false` for a pseudo-header that is unknown, repeated or late.
    func addHeader(_ name: UnsafeBufferPointer<UInt8>, _ value: UnsafeBufferPointer<UInt8>) -> Bool
    {
        let key = String(decoding: name, as: UTF8.self)
        let text = String(decoding: value, as: UTF8.self)
        guard name.first == UInt8(ascii: ":") else {
            self.headers.append((key, text))
            return true
        }
        guard self.headers.isEmpty else { return false }
        if key.isSame(as: ":method") { return exchange(&self.method, with: text).isEmpty }
        if key.isSame(as: ":path") { return exchange(&self.path, with: text).isEmpty }
        if key.isSame(as: ":authority") { return exchange(&self.authority, with: text) == nil }
        return key.isSame(as: ":scheme")
    }

    func endHead() {
        guard let authority = self.authority.take(),
            !self.headers.contains(where: { $0.name.isSame(as: "host") })
        else { return }
        self.headers.append(("host", authority))
    }

    func enqueue(_ part: ByteBuffer) {
        self.parts.append(part)
        self.unsentBytes += part.readableBytes + Self.partBytes
        if self.unsentBytes >= Self.fullBytes { self.wasFull = true }
    }

    /// Moves queued bytes into a frame, and returns their number.
    func dequeue(into frame: UnsafeMutableRawBufferPointer) -> Int {
        var (count, whole) = (0, 0)
        while whole < self.parts.count, count < frame.count {
            let room = UnsafeMutableRawBufferPointer(rebasing: frame[count...])
            count += self.parts[whole].readWithUnsafeReadableBytes { bytes in
                let taken = UnsafeRawBufferPointer(rebasing: bytes.prefix(room.count))
                room.copyMemory(from: taken)
                return taken.count
            }
            if self.parts[whole].readableBytes == 0 { whole += 1 }
        }
        self.parts.removeFirst(whole)
        self.unsentBytes -= count + whole * Self.partBytes
        if whole > 0, self.parts.isEmpty {
            let wasFull = exchange(&self.wasFull, with: false)
            self.handler?.drained(wasFull: wasFull)
        }
        return count
    }

    func close() {
        (self.isClosed, self.parts, self.unsentBytes) = (true, [], 0)
        self.handler.take()?.closed()
    }
}

@available(*, unavailable)
extension HTTP2Stream: Sendable {}
