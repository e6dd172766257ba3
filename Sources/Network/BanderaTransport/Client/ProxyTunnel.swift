internal import BanderaCrypto
internal import NIOCore

/// A proxy that opens a tunnel to where it is asked to (RFC 9110, section 9.3.6).
package struct ProxyTunnel: Hashable, Sendable {
    package let host: String
    package let port: Int
    /// `user:password`; empty when the proxy asks for none.
    package let credentials: String

    package init(host: String, port: Int, credentials: String = "") {
        self.host = host
        self.port = port
        self.credentials = credentials
    }

    /// What asks the proxy for a tunnel.
    package func request(to host: String, port: Int) -> String {
        let target = host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)"
        var request = "CONNECT \(target) HTTP/1.1\r\nHost: \(target)\r\n"
        if !self.credentials.isEmpty {
            request +=
                "Proxy-Authorization: Basic \(Base64.encode(Array(self.credentials.utf8)))\r\n"
        }
        return request + "\r\n"
    }
}

/// Reads a proxy's answer to `CONNECT`, which ends with an empty line.
package struct TunnelAnswer: Sendable {
    /// How far the answer has come.
    package enum Outcome: Equatable, Sendable {
        case incomplete
        /// The tunnel is open.
        case open
        case refused(String)
    }

    private static let bytesMax = 16 << 10
    private var bytes: [UInt8] = []

    /// An answer of which nothing has come.
    package init() {}

    /// One more byte has come; behind the last one of the answer begin those of the tunnel.
    package mutating func received(_ byte: UInt8) -> Outcome {
        self.bytes.append(byte)
        guard self.bytes.suffix(4).elementsEqual("\r\n\r\n".utf8) else {
            return self.bytes.count < Self.bytesMax
                ? .incomplete : .refused("its answer to CONNECT is too long")
        }
        let line = String(decoding: self.bytes.prefix { $0 != UInt8(ascii: "\r") }, as: UTF8.self)
        let words = line.split(separator: " ", maxSplits: 2)
        guard words.count > 1, words[0].hasPrefix("HTTP/1.") else {
            return .refused("it does not answer as an HTTP proxy does")
        }
        return words[1].hasPrefix("2") && words[1].count == 3
            ? .open : .refused("it answers '\(line.dropFirst(words[0].count + 1))'")
    }
}

/// Asks a proxy for a tunnel and takes itself out of the channel when it is open.
final class TunnelHandler: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let request: String
    /// Succeeds when the tunnel is open; fails with ``TransportError``.
    private let opened: EventLoopPromise<Void>
    private var answer = TunnelAnswer()
    private var isOver = false

    init(request: String, opened: EventLoopPromise<Void>) {
        self.request = request
        self.opened = opened
    }

    func handlerAdded(context: ChannelHandlerContext) {
        let request = context.channel.allocator.buffer(string: self.request)
        context.writeAndFlush(self.wrapOutboundOut(request), promise: nil)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        var buffer = self.unwrapInboundIn(data)
        while !self.isOver, let byte = buffer.readInteger(as: UInt8.self) {
            switch self.answer.received(byte) {
            case .incomplete: break
            case .open: self.end(.success(()))
            case .refused(let reason): self.end(.failure(Self.failure(reason)))
            }
        }
        // A node says nothing before the client does: there is nothing behind the answer.
    }

    func channelInactive(context: ChannelHandlerContext) {
        self.end(.failure(Self.failure("it closed the connection")))
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        self.end(.failure(Self.failure("\(error)")))
    }

    /// The proxy did not answer in time.
    func timedOut() { self.end(.failure(Self.failure("it does not answer"))) }

    private func end(_ result: Result<Void, any Error>) {
        guard !self.isOver else { return }
        self.isOver = true
        self.opened.completeWith(result)
    }

    private static func failure(_ reason: String) -> TransportError {
        TransportError(.connectFailed, "the proxy opens no tunnel to the node: \(reason)")
    }
}

@available(*, unavailable)
extension TunnelHandler: Sendable {}

extension Channel {
    /// Sends `request` to the proxy at the other end; succeeds with the channel, which then is the tunnel.
    ///
    /// Closes the channel when there is none.
    func openTunnel(
        _ request: String,
        within timeout: TimeAmount
    ) -> EventLoopFuture<any Channel> {
        let opened = self.eventLoop.makePromise(of: Void.self)
        let handler = TunnelHandler(request: request, opened: opened)
        do {
            try self.pipeline.syncOperations.addHandler(handler)
        } catch {
            opened.fail(error)
        }
        let bound = NIOLoopBound(handler, eventLoop: self.eventLoop)
        let timer = self.eventLoop.scheduleTask(in: timeout) { bound.value.timedOut() }
        opened.futureResult.whenComplete { _ in timer.cancel() }
        let tunnel = opened.futureResult.flatMap {
            self.pipeline.syncOperations.removeHandler(bound.value)
        }
        tunnel.whenFailure { _ in self.close(promise: nil) }
        return tunnel.map { self }
    }
}
