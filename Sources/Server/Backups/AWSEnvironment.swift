internal import BanderaValues
internal import Glibc
internal import WebClient

/// The environment variables that AWS's own tools read.
struct AWSEnvironment: Sendable {
    static let process = AWSEnvironment { name in getenv(name).map { String(cString: $0) } }

    let lookUp: @Sendable (String) -> String?

    /// The value without surrounding blanks, which secrets made from files often have.
    subscript(name: String) -> String? {
        let value = self.lookUp(name)?.trimmed ?? ""
        return value.isEmpty ? nil : value
    }

    var region: String? { self["AWS_REGION"] ?? self["AWS_DEFAULT_REGION"] }

    /// The URL that replaces AWS's own for `S3` or `STS`, without a final slash.
    func endpoint(of service: String) throws -> RemoteURL? {
        for name in ["AWS_ENDPOINT_URL_\(service)", "AWS_ENDPOINT_URL"] {
            guard let text = self[name] else { continue }
            guard let url = RemoteURL(text.hasSuffix("/") ? String(text.dropLast()) : text),
                url.isOrigin || service != "S3"
            else { throw BackupError("\(name) must be https://HOST; HTTP works only on loopback") }
            return url
        }
        return nil
    }

    /// The host of a service of AWS itself.
    static func host(of service: String, in region: String) -> String {
        "\(service).\(region).amazonaws.com\(region.hasPrefix("cn-") ? ".cn" : "")"
    }
}
