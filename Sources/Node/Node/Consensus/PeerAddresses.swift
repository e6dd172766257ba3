/// Where a peer may be, in the order in which the addresses are tried.
///
/// The log, this node's configuration and the peer itself may each name another address, because
/// nodes can move while others are down. Trying a wrong one is safe: the certificate says who
/// answers.
package struct PeerAddresses {
    /// As the log says.
    private var recorded: String
    /// As this node's configuration says.
    private let configured: String?
    /// As the peer said of itself.
    private var announced: String?
    /// Where the peer was reached last.
    private var proven: SocketEndpoint?
    /// Addresses that did not answer in this round.
    private var tried: Set<SocketEndpoint> = []

    /// Returns `nil` when neither text is an address.
    package init?(recorded: String, configured: String?) {
        self.recorded = recorded
        self.configured = configured
        guard !self.candidates.isEmpty else { return nil }
    }

    /// What to dial next; `nil` when there is no address left.
    package var next: SocketEndpoint? { self.candidates.first { !self.tried.contains($0) } }

    private var candidates: [SocketEndpoint] {
        let texts = [self.announced, self.recorded, self.configured].compactMap(\.self)
        return [self.proven].compactMap(\.self) + texts.compactMap { SocketEndpoint($0) }
    }

    /// The log has another address.
    ///
    /// It got it from the peer, so it is newer than what the peer said here.
    package mutating func record(_ address: String) {
        guard address != self.recorded else { return }
        self.recorded = address
        self.announced = nil
        self.forgetAttempts()
    }

    /// The peer says where it is; returns whether that is news.
    package mutating func announce(_ address: String) -> Bool {
        guard address != self.announced, SocketEndpoint(address) != nil else { return false }
        self.announced = address
        self.forgetAttempts()
        return true
    }

    /// The peer was reached.
    package mutating func succeeded(_ endpoint: SocketEndpoint) {
        self.proven = endpoint
        self.tried = []
    }

    /// The peer was not reached; returns whether all addresses have been tried.
    package mutating func failed(_ endpoint: SocketEndpoint) -> Bool {
        self.tried.insert(endpoint)
        guard self.next == nil else { return false }
        self.tried = []
        return true
    }

    private mutating func forgetAttempts() {
        self.proven = nil
        self.tried = []
    }
}
