/// The entries of an environment's list of web origins.
///
/// An entry is an origin as browsers write it in the header `Origin`, or `*` for all. From format level 3
/// on it can have the scheme of an app, such as `capacitor://localhost`, or stand for all subdomains, such
/// as `https://*.shop.example`.
package enum WebOrigin {
    /// Whether `entry` allows the page that sends `origin`.
    package static func matches(_ entry: String, _ origin: String) -> Bool {
        if entry == origin || entry == "*" { return true }
        let parts = entry.split(separator: "*")
        guard parts.count == 2, origin.hasPrefix(parts[0]), origin.hasSuffix(parts[1]) else {
            return false
        }
        return self.isHost(origin.dropFirst(parts[0].count).dropLast(parts[1].count))
    }

    static func isValid(_ entry: String, at format: UInt32) -> Bool {
        if entry == "*" { return true }
        guard let colon = entry.firstIndex(of: ":"), entry[colon...].hasPrefix("://") else {
            return false
        }
        let scheme = entry[..<colon]
        var host = entry[colon...].dropFirst(3)
        let usualPort = ["https": ":443", "http": ":80"][String(scheme)]
        if let usualPort, host.hasSuffix(usualPort) { return false }
        guard format >= FormatLevel.events else { return usualPort != nil && self.isHost(host) }
        if host.hasPrefix("*.") { host = host.dropFirst(2) }
        return scheme.first?.isLetter == true && self.isHost(scheme) && self.isHost(host)
    }

    private static func isHost(_ text: Substring) -> Bool {
        (1...255).contains(text.utf8.count)
            && text.utf8.allSatisfy { byte in
                0x61...0x7A ~= byte || 0x30...0x39 ~= byte || "-.:[]".utf8.contains(byte)
            }
    }
}
