internal import BanderaPlatform
internal import NIOCore

/// The system's own lookup of host names.
enum SystemHosts {
    /// All addresses of `host`, the best first; blocks until the name servers have answered.
    static func addresses(of host: String) throws(TransportError) -> [SocketAddress] {
        var hints = unsafe addrinfo()
        #if canImport(Darwin)
        unsafe hints.ai_socktype = SOCK_STREAM
        #else
        unsafe hints.ai_socktype = CInt(SOCK_STREAM.rawValue)
        #endif
        var list: UnsafeMutablePointer<addrinfo>?
        let failure = unsafe getaddrinfo(host, nil, &hints, &list)
        guard failure == 0 else {
            throw TransportError(
                .connectFailed,
                "cannot resolve the host name \(host): check the name and this machine's DNS",
                cause: HostFailure(code: failure)
            )
        }
        defer { unsafe freeaddrinfo(list) }
        var addresses: [SocketAddress] = []
        var next = unsafe list
        // The list and what it points to live until it is freed.
        while let entry = unsafe next?.pointee {
            unsafe next = entry.ai_next
            guard let address = unsafe entry.ai_addr else { continue }
            switch unsafe entry.ai_family {
            case AF_INET:
                let raw = unsafe UnsafeRawPointer(address).load(as: sockaddr_in.self)
                addresses.append(SocketAddress(raw, host: host))
            case AF_INET6:
                let raw = unsafe UnsafeRawPointer(address).load(as: sockaddr_in6.self)
                addresses.append(SocketAddress(raw, host: host))
            default: break
            }
        }
        return addresses
    }
}

/// What the system said about a name.
private struct HostFailure: Error, CustomStringConvertible {
    let code: CInt

    var description: String { unsafe String(cString: gai_strerror(self.code)) }
}
