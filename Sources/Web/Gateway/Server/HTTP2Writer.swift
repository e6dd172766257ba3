internal import HTTP2
internal import NIOCore

/// Writes the response of one HTTP/2 stream.
final class HTTP2Writer: ResponseWriter {
    private let stream: HTTP2Stream
    private let connection: HTTP2Connection

    init(_ stream: HTTP2Stream, of connection: HTTP2Connection) {
        (self.stream, self.connection) = (stream, connection)
    }

    var peerAddress: String? { self.connection.peerAddress }
    var isWritable: Bool { self.stream.isWritable }

    func proceed() {
        self.connection.session.proceed(self.stream)
        self.connection.flushSoon()
    }

    func respond(_ head: borrowing ResponseHead, body: [UInt8]) {
        self.write(head, hasBody: !body.isEmpty)
        guard !body.isEmpty else { return }
        self.connection.session.send(ByteBuffer(bytes: body), on: self.stream)
        self.end()
    }

    func begin(_ head: borrowing ResponseHead) { self.write(head, hasBody: true) }

    func send(_ bytes: ByteBuffer) { self.connection.push(bytes, on: self.stream) }

    func end() {
        self.connection.session.end(self.stream)
        self.connection.flushSoon()
    }

    /// A stream closes by itself when both sides have sent everything.
    func closeWhenSent() {}

    func cut() { self.connection.reset(self.stream) }

    private func write(_ head: borrowing ResponseHead, hasBody: Bool) {
        var fields: [WebResponse.Field] = []
        fields.reserveCapacity(12)
        fields.append((":status", String(head.status)))
        head.forEachField(on: self.connection.loop) { fields.append(($0, $1)) }
        self.connection.session.respond(to: self.stream, fields, hasBody: hasBody)
        self.connection.flushSoon()
    }
}
