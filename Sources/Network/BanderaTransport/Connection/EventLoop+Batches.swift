package import BanderaTLS
package import NIOCore

extension EventLoop {
    /// Runs `body`, and gives the frames that it sends to this loop's connections to `sender` at once.
    package func batchWrites(through sender: some BatchSender, _ body: () -> Void) {
        TransportLoop.shared(on: self).tlsBuffers.batchWrites(through: sender, body)
    }
}
