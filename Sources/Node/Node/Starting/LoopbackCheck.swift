/// Notices a node that other machines cannot reach because of its own name.
///
/// Debian's `/etc/hosts` gives a machine's host name the address 127.0.1.1. A node that is named by it
/// would listen there, and on no network.
package enum LoopbackCheck {
    /// Whether `address`, a host name, led to a loopback address by mistake.
    package static func isTrap(_ address: String, boundTo ipAddress: String) -> Bool {
        guard SocketEndpoint(address)?.hasHostName == true else { return false }
        return ipAddress.hasPrefix("127.") || ipAddress == "::1"
    }
}
