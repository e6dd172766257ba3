internal import NIOCore

/// A range of bytes for a socket.
package struct SocketWrite {
    package let descriptor: CInt
    package let range: Range<Int>

    package init(descriptor: CInt, range: Range<Int>) {
        self.descriptor = descriptor
        self.range = range
    }
}

/// Writes to many sockets at once.
package protocol BatchSender {
    /// Whether it can still send.
    var isUsable: Bool { get }
    /// Writes what each socket takes now, and says how many bytes that was; 0 after a failure.
    func send(_ writes: [SocketWrite], of bytes: UnsafeRawBufferPointer) -> [Int]
}

/// Ciphertext of several connections that waits to be written together.
///
/// A connection has at most one part in it, and takes that back before it writes anything else. So
/// its bytes stay in order, whatever happens to it meanwhile.
final class WriteBatch {
    private struct Part {
        let handler: TLSHandler
        /// What is still to be written.
        var range: Range<Int>
    }

    private var parts: [Part] = []
    private var bytes = ByteBuffer()
    private var isGathering = false

    /// Gathers what `body` writes, and then sends it.
    func gather(for sender: some BatchSender, _ body: () -> Void) {
        guard sender.isUsable, !self.isGathering, self.parts.isEmpty else { return body() }
        self.isGathering = true
        body()
        self.isGathering = false
        // One write is cheaper by itself.
        if self.parts.count > 1 { self.send(through: sender) }
        // What a socket did not take goes the ordinary way, which also reports failures.
        for part in self.parts where part.handler.batchPlace != nil { part.handler.sendRest() }
        self.parts.removeAll(keepingCapacity: true)
        self.bytes.clear()
    }

    /// Moves `output` into the batch, and says where it is; `nil` when there is no room for it.
    func add(_ output: inout ByteBuffer, of handler: TLSHandler) -> Int? {
        let start = self.bytes.writerIndex
        guard self.isGathering, self.parts.count < TLSLimits.batchWritesMax,
            start + output.readableBytes <= TLSLimits.batchBytesMax
        else { return nil }
        self.bytes.writeImmutableBuffer(output)
        output.clear()
        self.parts.append(Part(handler: handler, range: start..<self.bytes.writerIndex))
        return self.parts.count - 1
    }

    /// Puts what is left of the part at `place` in front of `output`.
    func takeBack(_ place: Int, into output: inout ByteBuffer) {
        let later = Array(output.readableBytesView)
        output.clear()
        output.writeBytes(self.bytes.readableBytesView[self.parts[place].range])
        output.writeBytes(later)
    }

    private func send(through sender: some BatchSender) {
        var places: [Int] = []
        var writes: [SocketWrite] = []
        places.reserveCapacity(self.parts.count)
        writes.reserveCapacity(self.parts.count)
        for (place, part) in self.parts.enumerated() where part.handler.batchPlace == place {
            // Asked only now: the descriptor of a connection that has closed may be another's.
            guard let socket = part.handler.socket else { continue }
            places.append(place)
            writes.append(SocketWrite(descriptor: socket.descriptor, range: part.range))
        }
        let taken = self.bytes.withUnsafeReadableBytes { sender.send(writes, of: $0) }
        for (place, count) in zip(places, taken) {
            self.parts[place].range = self.parts[place].range.dropFirst(count)
            if self.parts[place].range.isEmpty { self.parts[place].handler.batchPlace = nil }
        }
    }
}
