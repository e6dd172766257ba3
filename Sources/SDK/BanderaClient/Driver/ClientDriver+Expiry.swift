internal import BanderaSDKProtocol
internal import BanderaTransport
internal import BanderaWire
internal import Flags
internal import NIOCore

/// Tells once a day that the client's token or certificate expires soon.
extension ClientDriver {
    func lookAtExpiry(on connection: TransportConnection) {
        let interval = ClientLimits.expiryInterval.wholeMilliseconds
        if let last = self.expiryLookedAt, self.now - last < interval { return }
        self.expiryLookedAt = self.now
        if let seconds = self.dialer?.certificateExpiresAt {
            self.tell(ofExpiry: Timestamp(milliseconds: seconds * 1_000), of: "certificate")
        }
        guard self.dialer?.hasToken == true else { return }
        let timeout = self.configuration.timing.callTimeout.wholeMilliseconds
        connection.unary(
            ClientMethod.whoAmI.rawValue,
            body: WhoAmIRequest().encode(),
            timeout: .milliseconds(timeout)
        ) { result in
            guard case .success(let bytes) = result, let caller = try? WhoAmIResponse.decode(bytes)
            else {
                // Asked again with the next look at the nodes.
                self.expiryLookedAt = nil
                return
            }
            if let end = caller.expiresAt { self.tell(ofExpiry: end, of: "token") }
        }
    }

    private func tell(ofExpiry end: Timestamp, of what: String) {
        let left = end.milliseconds(since: self.outputs.published.time.now)
        guard left <= ClientLimits.expiryNotice.wholeMilliseconds, !self.isStopped else { return }
        let message = "the \(what) of this client expires at \(end.rfc3339): replace it before then"
        self.tell(.failed(BanderaError(.expiring, message)))
    }
}
