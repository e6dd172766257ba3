internal import NIOCore

/// Sends what a ``WebExchange`` answers, in one version of HTTP.
protocol ResponseWriter: AnyObject {
    var peerAddress: String? { get }
    /// Whether the client keeps up.
    var isWritable: Bool { get }

    /// Tells the client to send the body that it has asked about.
    func proceed()
    /// Sends a whole response, at the latest after the other requests that are ready.
    func respond(_ head: borrowing ResponseHead, body: [UInt8])
    /// Begins a response that goes on until `end`.
    func begin(_ head: borrowing ResponseHead)
    func send(_ bytes: ByteBuffer)
    func end()
    /// Closes the connection or the stream once everything is sent.
    func closeWhenSent()
    /// Closes it now.
    func cut()
}

/// The status and the headers of a response, which are written from where they are.
struct ResponseHead {
    let status: Int
    let headers: [WebResponse.Field]
    /// `nil` if the request was refused before it was whole.
    let call: WebCall?
    /// The length of the body; `nil` for a stream, and for a status without a body.
    let length: Int?
    /// Whether a connection of HTTP/1.1 ends with the response.
    let isLast: Bool

    @inline(__always) func forEachField(on loop: GatewayLoop, _ add: (String, String) -> Void) {
        for (name, value) in self.headers { add(name, value) }
        for (name, value) in self.call?.headers ?? [] { add(name, value) }
        for (name, value) in loop.commonHeaders { add(name, value) }
        add("date", loop.date)
        if let call = self.call { add("x-request-id", call.requestID) }
        if let length = self.length { add("content-length", String(length)) }
    }
}
