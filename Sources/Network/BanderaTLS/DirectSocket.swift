internal import BanderaPlatform
package import NIOCore

/// The socket of a channel, for writes that need not go through the channel.
///
/// A channel's own write costs as much again as encrypting a small frame does. MUST only be used
/// while the channel is open, because a closed descriptor may be somebody else's by now, and while
/// nothing waits in the channel, because the order of the bytes would be lost.
package struct DirectSocket {
    let descriptor: CInt

    /// The socket below the pipeline; nil when there is none, as in an embedded channel.
    package init?(_ pipeline: ChannelPipeline) {
        let operations = pipeline.syncOperations
        // A channel that is closed already has no socket either.
        let handle = try? operations.withUnsafeTransportIfAvailable(
            of: NIOBSDSocket.Handle.self
        ) { handle in handle }
        guard let handle else { return nil }
        self.descriptor = handle
    }

    /// Writes what the socket takes now, and says how many bytes that was.
    ///
    /// A failure counts as nothing taken: the channel meets it again and reports it.
    package func write(_ bytes: UnsafeRawBufferPointer) -> Int {
        max(0, BanderaPlatform.send(self.descriptor, bytes.baseAddress, bytes.count, Self.flags))
    }

    #if canImport(Darwin)
    // There a socket has the option instead, which NIO sets.
    private static let flags = CInt(MSG_DONTWAIT)
    #else
    private static let flags = CInt(MSG_NOSIGNAL) | CInt(MSG_DONTWAIT)
    #endif
}
