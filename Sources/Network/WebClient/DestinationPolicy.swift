/// The hosts and networks that a client may reach; by default only public addresses.
package struct DestinationPolicy: Hashable, Sendable {
    /// A host, the subdomains of a domain, or a network.
    package struct Rule: Hashable, Sendable {
        private let network: IPNetwork?
        private let name: String

        /// `nil` unless the text is like `hooks.example.com`, `*.example.com`, `10.0.0.7` or `10.0.0.0/8`.
        package init?(_ text: String) {
            self.network = IPNetwork(text)
            self.name = text.lowercased()
            let domain = String(self.name.trimmingPrefix("*."))
            guard self.network != nil || RemoteURL.isName(domain) && IPAddress(domain) == nil
            else { return nil }
        }

        fileprivate func matches(_ host: String, at address: IPAddress?) -> Bool {
            if let network {
                return address.map { network.contains($0) || network.contains($0.target) } ?? false
            }
            return self.name.hasPrefix("*.")
                ? host.hasSuffix(self.name.dropFirst()) : host == self.name
        }
    }

    /// Destinations that may be reached although they are not public.
    package var allowed: [Rule] = []
    /// Destinations that are never reached.
    package var denied: [Rule] = []
    /// Whether public addresses need no rule.
    package var allowsPublic = true

    package init() {}

    /// Whether a connection to a host may use an address that its name resolved to.
    package func permits(_ host: String, at address: IPAddress) -> Bool {
        guard !self.denies(host, at: address) else { return false }
        return self.lists(host, at: address) || self.allowsPublic && address.isPublic
    }

    /// Whether a host can be permitted, as far as that is known without resolving its name.
    package func mayPermit(_ host: String) -> Bool {
        if let address = IPAddress(host) { return self.permits(host, at: address) }
        return !self.denies(host) && (self.allowsPublic || !self.allowed.isEmpty)
    }

    /// Whether `allowed` has the host or its address.
    package func lists(_ host: String, at address: IPAddress? = nil) -> Bool {
        self.allowed.contains { $0.matches(host, at: address ?? IPAddress(host)) }
    }

    /// Whether `denied` has the host or its address.
    package func denies(_ host: String, at address: IPAddress? = nil) -> Bool {
        self.denied.contains { $0.matches(host, at: address) }
    }
}

extension RemoteURL {
    /// The scheme, the host and the port.
    package var origin: String { (self.isPlain ? "http://" : "https://") + self.authority }

    /// The host in lower case, without brackets or a final dot.
    ///
    /// `nil` for spellings that libcurl could read as another host, such as those with `%`.
    package var host: String? {
        let authority = self.authority.lowercased()
        let isBracketed = authority.hasPrefix("[") && authority.contains("]")
        var host = authority.dropFirst(isBracketed ? 1 : 0).prefix {
            $0 != (isBracketed ? "]" : ":")
        }
        let port = authority.dropFirst(host.count + (isBracketed ? 2 : 0))
        guard port.isEmpty || port.first == ":" && UInt16(port.dropFirst()) ?? 0 > 0 else {
            return nil
        }
        if !isBracketed, host.last == "." { host.removeLast() }
        let name = String(host)
        let isValid = isBracketed ? name.contains(":") && IPAddress(name) != nil : Self.isName(name)
        return isValid ? name : nil
    }

    private var authority: String {
        let rest = self.text.dropFirst(self.isPlain ? "http://".count : "https://".count)
        return String(rest.prefix { $0 != "/" && $0 != "?" })
    }

    /// Whether a text has the form of a DNS name.
    package static func isName(_ text: String) -> Bool {
        text.utf8.count <= 253
            && text.split(separator: ".", omittingEmptySubsequences: false).allSatisfy { label in
                !label.isEmpty
                    && label.allSatisfy {
                        $0.isASCII && ($0.isLetter || $0.isNumber || "-_".contains($0))
                    }
            }
    }
}
