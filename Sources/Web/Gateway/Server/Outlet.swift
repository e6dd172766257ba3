internal import BanderaTLS
internal import NIOCore

/// The way of a connection's bytes to its socket, past the channel's queue while nothing waits there.
///
/// All writes of the connection MUST go through it, so that they stay in order.
final class Outlet {
    let channel: any Channel
    private let loop: GatewayLoop
    private let tls: TLSHandler?
    /// `nil` with TLS, which has its own.
    private let socket: DirectSocket?
    /// Borrowed from the loop until the flush, so that an idle connection has no buffer.
    private var pending: [UInt8] = []
    private var queuedWrites = 0

    init(_ channel: any Channel, tls: TLSHandler?, on loop: GatewayLoop) {
        (self.channel, self.tls, self.loop) = (channel, tls, loop)
        self.socket = tls == nil ? DirectSocket(channel.pipeline) : nil
    }

    /// Whether the flush must not wait: the channel's writability knows nothing of unflushed bytes.
    var isFull: Bool { self.pending.count > GatewayLimits.bufferBytesMax }

    /// Adds bytes for the next flush.
    func write<Result>(_ append: (inout [UInt8]) -> Result) -> Result {
        if self.pending.capacity == 0 { self.pending = self.loop.borrowBuffer() }
        return append(&self.pending)
    }

    func flush() {
        guard self.pending.capacity > 0 else { return }
        let bytes = exchange(&self.pending, with: [])
        let sent = unsafe bytes.withUnsafeBytes { unsafe self.sendDirectly($0) }
        if sent < bytes.count { self.enqueue(ByteBuffer(bytes: bytes[sent...])) }
        self.loop.takeBack(consume bytes)
    }

    /// Sends bytes now; many connections may share them.
    func send(_ bytes: ByteBuffer) {
        self.flush()
        var rest = bytes
        unsafe rest.readWithUnsafeReadableBytes { unsafe self.sendDirectly($0) }
        if rest.readableBytes > 0 { self.enqueue(rest) }
    }

    func closeWhenSent() {
        self.flush()
        self.channel.writeAndFlush(ByteBuffer()).whenComplete { [channel] _ in
            channel.close(promise: nil)
        }
    }

    /// Returns the number of bytes that need no queue.
    private func sendDirectly(_ bytes: UnsafeRawBufferPointer) -> Int {
        // The descriptor of a closed channel may be another's.
        guard bytes.count > 0, self.queuedWrites == 0, self.channel.isActive else { return 0 }
        guard let tls = self.tls else { return unsafe self.socket?.write(bytes) ?? 0 }
        guard bytes.count <= GatewayLimits.bufferBytesMax else { return 0 }
        unsafe tls.writeNow(bytes)
        return bytes.count
    }

    private func enqueue(_ bytes: ByteBuffer) {
        self.queuedWrites += 1
        self.channel.writeAndFlush(bytes).assumeIsolated().whenComplete { _ in
            self.queuedWrites -= 1
        }
    }
}

@available(*, unavailable)
extension Outlet: Sendable {}
