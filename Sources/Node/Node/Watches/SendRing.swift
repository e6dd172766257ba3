internal import BanderaTLS
internal import CSendRing

/// Writes to many sockets with one system call, through io_uring.
///
/// MUST only be used on one event loop.
@safe package final class SendRing: BatchSender {
    /// `nil` once the kernel has refused a batch.
    private var ring: OpaquePointer?

    /// `nil` where io_uring is not available, as in most containers.
    package init?() {
        guard let ring = unsafe csendring_open(UInt32(TLSLimits.batchWritesMax)) else { return nil }
        unsafe self.ring = ring
    }

    deinit { self.close() }

    var isUsable: Bool { unsafe self.ring != nil }

    func send(_ writes: [SocketWrite], of bytes: UnsafeRawBufferPointer) -> [Int] {
        var taken = [Int](repeating: 0, count: writes.count)
        guard let ring = unsafe self.ring else { return taken }
        for write in writes {
            let part = unsafe UnsafeRawBufferPointer(rebasing: bytes[write.range])
            unsafe csendring_add(ring, write.descriptor, part.baseAddress, part.count)
        }
        if unsafe !csendring_send(ring, &taken) { self.close() }
        return taken
    }

    private func close() {
        if let ring = unsafe self.ring { unsafe csendring_close(ring) }
        unsafe self.ring = nil
    }
}

@available(*, unavailable)
extension SendRing: Sendable {}
