internal import BanderaChecksum
internal import BanderaCrypto

/// Tags that stay the same exactly while a text does.
enum EntityTag {
    /// Half of the text's SHA-256 in hexadecimal.
    ///
    /// Without the revision that some documents begin with: it is that of the whole cluster, where something
    /// always changes.
    static func text(of body: [UInt8]) -> String {
        var contents = body[...]
        if contents.starts(with: self.revision) {
            contents = contents.dropFirst(self.revision.count).drop { 0x30...0x39 ~= $0 }
        }
        let digest = SHA256.digest(contents.span)
        return digest.span.extracting(first: 16).hexadecimal
    }

    /// A cheaper tag for answers that guard no write: a client that forges a collision deceives only itself.
    static func checksum(of body: [UInt8], with more: [UInt8]) -> String {
        String(XXH64.hash(body.span, seed: XXH64.hash(more.span)), radix: 16)
    }

    private static let revision = Array("{\"revision\":".utf8)
}

/// What the numbers of HTTP mean.
enum HTTPStatusText {
    static func text(_ status: Int) -> String {
        switch status {
        case 400: "Bad Request"
        case 401: "Unauthorized"
        case 403: "Forbidden"
        case 404: "Not Found"
        case 405: "Method Not Allowed"
        case 408: "Request Timeout"
        case 409: "Conflict"
        case 412: "Precondition Failed"
        case 413: "Content Too Large"
        case 421: "Misdirected Request"
        case 422: "Unprocessable Content"
        case 429: "Too Many Requests"
        case 431: "Request Header Fields Too Large"
        case 503: "Service Unavailable"
        default: "Internal Server Error"
        }
    }
}
