internal import BanderaClient
internal import BanderaTransport
internal import BanderaWire
internal import Flags

extension TransportConnection {
    /// Refuses a write of a format level that the node does not know.
    ///
    /// The node would log it, and apply it without its new fields, while upgraded nodes skip it.
    func checkKnows(_ format: UInt32) throws(BanderaError) {
        guard format > max(self.peerSettings.format, FormatLevel.first) else { return }
        var error = BanderaError(
            .refused,
            "the node runs an earlier release that does not know this command; upgrade all nodes first"
        )
        error.reason = .formatLevel
        throw error
    }
}
