internal import NIOPosix

extension TransportError {
    /// Why no connection to `host` could be opened, for all of its addresses.
    init(connecting host: String, port: Int, isProxy: Bool = false, failed error: any Error) {
        let attempts = error as? NIOConnectionError
        if let unknown = attempts?.dnsAError as? TransportError {
            self = unknown
        } else {
            let failures = attempts?.connectionErrors.map { "\($0.target): \($0.error)" } ?? []
            self.init(
                .connectFailed,
                isProxy
                    ? "cannot connect to the proxy \(host) port \(port): check its address"
                    : "cannot connect to \(host) port \(port): check that the node runs there",
                cause: failures.isEmpty
                    ? error : ConnectFailures(description: failures.joined(separator: "; "))
            )
        }
    }
}

/// What the system said about each address that was tried.
private struct ConnectFailures: Error, CustomStringConvertible {
    let description: String
}
