internal import HTTP2
internal import NIOCore

/// The frames of an HTTP/2 client, in pieces of any size, for a server that acts as their bodies say.
///
/// The first byte is the size of a piece; the second is the number of pieces that the client sends
/// without reading.
enum HTTP2Fuzz {
    private static let streamsMax = 4
    private static let headBytesMax = 512
    /// With empty settings.
    private static let preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\u{4}\0\0\0\0\0"

    static func run(_ input: [UInt8]) {
        guard input.count >= 2 else { return }
        let (size, piecesPerRead) = (Int(input[0]) + 1, Int(input[1]) + 1)
        let session = HTTP2Session(streamsMax: Self.streamsMax, headBytesMax: Self.headBytesMax)
        precondition(session.receive(ByteBuffer(string: Self.preface)), "the preface is refused")
        var responders: [Responder] = []
        for (piece, start) in stride(from: 2, to: input.count, by: size).enumerated() {
            guard !session.isOver, session.receive(ByteBuffer(bytes: input[start...].prefix(size)))
            else { break }
            session.deliver { stream in
                Self.checkHead(of: stream)
                let responder = Responder(stream, of: session)
                responders.append(responder)
                return responder
            }
            if piece.isMultiple(of: piecesPerRead) { Self.readFrames(of: session) }
            responders.removeAll(where: \.isClosed)
            precondition(responders.count <= Self.streamsMax, "too many streams are open")
            precondition(session.isBusy != responders.isEmpty, "a stream has ended unnoticed")
        }
        session.close()
        precondition(responders.allSatisfy(\.isClosed), "a stream outlives its connection")
    }

    private static func checkHead(of stream: HTTP2Stream) {
        let texts = [stream.method, stream.path] + stream.headers.flatMap { [$0.name, $0.value] }
        // An invalid byte becomes one scalar.
        let scalars = texts.flatMap(\.unicodeScalars)
        precondition(scalars.count <= Self.headBytesMax, "headers exceed their limit")
        precondition(
            !scalars.contains(where: "\0\r\n".unicodeScalars.contains),
            "a header has a line break or NUL"
        )
    }

    private static func readFrames(of session: HTTP2Session) {
        var output: [UInt8] = []
        while session.produce(into: &output, limit: output.count + 1) {}
        var frames = ByteBuffer(bytes: output)
        while let head = frames.getInteger(at: frames.readerIndex, as: UInt32.self),
            frames.readSlice(length: 9 + Int(head >> 8)) != nil
        {}
        precondition(frames.readableBytes == 0, "a frame is incomplete")
    }
}

/// Takes each byte of a request's body as one call of the session.
private final class Responder: HTTP2StreamHandler {
    private static let content = ByteBuffer(repeating: 0, count: 1 << 14)

    private let stream: HTTP2Stream
    private let session: HTTP2Session
    private var hasRequestEnded = false
    private var hasResponded = false
    private var hasEnded = false
    private(set) var isClosed = false

    init(_ stream: HTTP2Stream, of session: HTTP2Session) {
        (self.stream, self.session) = (stream, session)
    }

    func received(_ body: consuming [UInt8], isLast: Bool) {
        precondition(!self.isClosed && !self.hasRequestEnded, "a request goes on after its end")
        self.hasRequestEnded = isLast
        for byte in body { self.act(on: byte) }
        if isLast { self.end(trailers: []) }
    }

    func drained(wasFull: Bool) {
        precondition(
            self.stream.unsentBytes == 0 && self.stream.isWritable,
            "a drained stream is not empty"
        )
    }

    func closed() {
        precondition(!self.isClosed, "a stream closes twice")
        self.isClosed = true
    }

    private func act(on byte: UInt8) {
        switch byte & 7 {
        case 0: if !self.hasResponded { self.session.proceed(self.stream) }
        case 1:
            var part = Self.content
            part.moveWriterIndex(to: Int(byte >> 3) << 9)
            self.respond(hasBody: true)
            if !self.hasEnded { self.session.send(part, on: self.stream) }
        case 2: self.end(trailers: [])
        case 3: self.end(trailers: [("grpc-status", "0")])
        case 4: self.session.reset(self.stream)
        case 5: self.session.ping()
        case 6: self.session.shutDown()
        default: self.session.refuseFlood()
        }
    }

    private func respond(hasBody: Bool) {
        guard !exchange(&self.hasResponded, with: true) else { return }
        self.hasEnded = !hasBody
        self.session.respond(to: self.stream, [(":status", "200")], hasBody: hasBody)
    }

    private func end(trailers: [HTTP2Stream.Field]) {
        self.respond(hasBody: !trailers.isEmpty)
        guard !exchange(&self.hasEnded, with: true) else { return }
        self.session.end(self.stream, trailers: trailers)
    }
}
