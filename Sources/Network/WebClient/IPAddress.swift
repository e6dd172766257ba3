internal import CCurl
internal import Glibc

/// An IPv4 or IPv6 address; an IPv4 address equals its IPv4-mapped form.
package struct IPAddress: Hashable, Sendable {
    private static let mapped: UInt128 = 0xFFFF << 32

    let bits: UInt128

    private init(bits: UInt128) { self.bits = bits }

    private init(_ address: in_addr) {
        self.bits = Self.mapped | UInt128(UInt32(bigEndian: address.s_addr))
    }

    private init(_ address: in6_addr) {
        self.bits = withUnsafeBytes(of: address) { $0.reduce(0) { $0 << 8 | UInt128($1) } }
    }

    /// Reads every spelling that resolvers accept, such as `127.1` and `0x7f000001`; `nil` for a name.
    package init?(_ text: String) {
        var (four, six) = (in_addr(), in6_addr())
        if inet_pton(AF_INET6, text, &six) == 1 {
            self.init(six)
        } else if !text.contains(where: \.isWhitespace), inet_aton(text, &four) == 1 {
            self.init(four)
        } else {
            return nil
        }
    }

    /// The address of a `sockaddr`; `nil` for other families.
    init?(socket: UnsafeRawPointer) {
        switch Int32(socket.loadUnaligned(as: sockaddr.self).sa_family) {
        case AF_INET: self.init(socket.loadUnaligned(as: sockaddr_in.self).sin_addr)
        case AF_INET6: self.init(socket.loadUnaligned(as: sockaddr_in6.self).sin6_addr)
        default: return nil
        }
    }

    /// The IPv4 address behind one with the well-known NAT64 prefix; otherwise the address itself.
    var target: IPAddress {
        guard self.bits >> 32 == 0x64_FF9B << 64 else { return self }
        return IPAddress(bits: Self.mapped | self.bits & 0xFFFF_FFFF)
    }

    /// Whether it is a unicast address of the public Internet.
    package var isPublic: Bool {
        let target = self.target
        return Self.unicast.contains { $0.contains(target) }
            && !Self.special.contains { $0.contains(target) }
    }

    private static let unicast = ["0.0.0.0/0", "2000::/3"].compactMap { IPNetwork($0) }

    /// The special-purpose ranges of IANA, multicast, tunnels, and the host service of Azure.
    private static let special = [
        "0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "168.63.129.16",
        "169.254.0.0/16", "172.16.0.0/12", "192.0.0.0/24", "192.0.2.0/24", "192.88.99.0/24",
        "192.168.0.0/16", "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24", "224.0.0.0/3",
        "2001::/23", "2001:db8::/32", "2002::/16", "3fff::/20",
    ].compactMap { IPNetwork($0) }
}

/// A range of addresses, such as `10.0.0.0/8`, or a single address.
struct IPNetwork: Hashable, Sendable {
    private let prefix: UInt128
    private let hostBits: Int

    init?(_ text: String) {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        let width = text.contains(":") ? 128 : 32
        // `10.1/16` would mean 10.0.0.1/16.
        guard parts.count <= 2, width == 128 || parts[0].count(where: { $0 == "." }) == 3,
            let address = IPAddress(String(parts[0])),
            let length = parts.count == 2 ? Int(parts[1]) : width, (0...width).contains(length)
        else { return nil }
        self.hostBits = width - length
        self.prefix = address.bits >> self.hostBits
    }

    func contains(_ address: IPAddress) -> Bool { address.bits >> self.hostBits == self.prefix }
}
