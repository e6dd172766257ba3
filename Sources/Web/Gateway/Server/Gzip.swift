internal import CZlib

/// The gzip content coding of HTTP.
package enum Gzip {
    /// The compressed bytes; `nil` if they would not be fewer.
    ///
    /// - Parameter level: from 1 (fastest) to 9 (smallest).
    package static func compress(_ bytes: [UInt8], level: Int32) -> [UInt8]? {
        guard let count = UInt32(exactly: bytes.count) else { return nil }
        var output = [UInt8](repeating: 0, count: bytes.count)
        let length = unsafe bandera_gzip(bytes, count, &output, count, level)
        return length == 0 ? nil : Array(output.prefix(Int(length)))
    }

    /// Whether an `Accept-Encoding` header permits gzip.
    package static func isAccepted(by header: String?) -> Bool {
        (header ?? "").lowercased().split(separator: ",").contains { coding in
            let parts = coding.split { $0 == ";" || $0 == " " || $0 == "=" }
            return parts.first == "gzip" && parts.last.flatMap { Double($0) } != 0
        }
    }
}
