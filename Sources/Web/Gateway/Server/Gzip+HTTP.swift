package import BanderaCompression

extension Gzip {
    /// Whether an `Accept-Encoding` header permits gzip.
    package static func isAccepted(by header: String?) -> Bool {
        (header ?? "").lowercased().split(separator: ",").contains { coding in
            let parts = coding.split { $0 == ";" || $0 == " " || $0 == "=" }
            return parts.first == "gzip" && parts.last.flatMap { Double($0) } != 0
        }
    }
}
