package import BanderaTLS
package import NIOCore

extension EventLoop {
    /// The buffers of this loop's TLS connections; only connections that use them join its batches.
    package var tlsBuffers: TLSLoopBuffers { TransportLoop.shared(on: self).tlsBuffers }

    /// Runs `body`, and gives the frames that it sends to this loop's connections to `sender` at once.
    package func batchWrites(through sender: some BatchSender, _ body: () -> Void) {
        self.tlsBuffers.batchWrites(through: sender, body)
    }
}
