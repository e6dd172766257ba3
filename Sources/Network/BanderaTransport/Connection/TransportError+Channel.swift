internal import BanderaTLS

extension TransportError {
    /// What an error of the channel means for its connection.
    ///
    /// Only `handshake` says that the two sides do not accept each other. Silence and a break do not.
    init(channel error: any Error) {
        switch (error as? TLSError)?.code {
        case nil, .closedUncleanly?, .closed?, .overloaded?, .allocation?:
            self.init(.connectionLost, "the connection broke", cause: error)
        case .handshakeTimeout?:
            self.init(.handshakeTimeout, "the TLS handshake did not finish in time", cause: error)
        default:
            self.init(.handshake, "TLS failed", cause: error)
        }
    }
}
