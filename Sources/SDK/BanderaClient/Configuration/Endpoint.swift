/// The client address of a node, with its region and ID if they are known.
public struct Endpoint: Hashable, Sendable {
    /// The host name or IP address, without brackets for IPv6.
    public let host: String
    /// The client port, 1 through 65,535.
    public let port: Int
    /// The node's region.
    ///
    /// The string is empty if the region is unknown. The client discovers regions after its first
    /// connection.
    public var region: String
    /// The node's ID, or `nil` if it is unknown.
    public var node: UInt64?

    /// Creates an endpoint without validating its parts.
    public init(host: String, port: Int, region: String = "", node: UInt64? = nil) {
        self.host = host
        self.port = port
        self.region = region
        self.node = node
    }

    /// Parses `host:port` or `[address]:port`, and returns `nil` for any other string.
    public init?(_ text: String, region: String = "") {
        guard let colon = text.lastIndex(of: ":"), colon != text.startIndex else { return nil }
        var host = text[..<colon]
        if host.hasPrefix("[") {
            guard host.hasSuffix("]") else { return nil }
            host = host.dropFirst().dropLast()
        } else if host.contains(":") {
            return nil
        }
        let digits = text[text.index(after: colon)...]
        guard !host.isEmpty, !host.contains(where: \.isWhitespace),
            digits.allSatisfy({ $0.isASCII && $0.isNumber }),
            let port = Int(digits), (1...65_535).contains(port)
        else { return nil }
        self.init(host: String(host), port: port, region: region)
    }

    /// The `host:port` string that identifies the endpoint.
    public var address: String {
        self.host.contains(":") ? "[\(self.host)]:\(self.port)" : "\(self.host):\(self.port)"
    }
}

extension Endpoint: CustomStringConvertible {
    /// `host:port`, with the region when it is known.
    public var description: String {
        self.region.isEmpty ? self.address : "\(self.address) (\(self.region))"
    }
}
