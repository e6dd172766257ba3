internal import BanderaCrypto
internal import BanderaValues

/// Signs requests with AWS Signature Version 4, including their bodies.
///
/// libcurl's own signing is not used: it differs between the versions in distributions.
struct S3Signature {
    struct Credentials {
        let id: String
        let secret: String
        /// Only temporary credentials have one.
        let token: String?
    }

    let credentials: Credentials
    let region: String

    /// The headers of a request.
    ///
    /// `path` must be escaped, and `query` must come from `query(_:)`.
    func headers(
        _ verb: String,
        host: String,
        path: String,
        query: String,
        body: [UInt8],
        at now: Timestamp
    ) -> [(name: String, value: String)] {
        let (time, bodyHash) = (now.compact, SHA256.hex(body))
        var headers = [("host", host), ("x-amz-content-sha256", bodyHash), ("x-amz-date", time)]
        // A bucket with Object Lock rejects parts without it.
        if !body.isEmpty, let digest = MD5.digest(body) {
            headers.insert(("content-md5", Base64.encode(digest)), at: 0)
        }
        if let token = self.credentials.token { headers.append(("x-amz-security-token", token)) }
        let names = headers.map(\.0).joined(separator: ";")
        let lines = headers.map { "\($0):\($1)\n" }.joined()
        let request = [verb, path, query, lines, names, bodyHash].joined(separator: "\n")
        let steps = [String(time.prefix(8)), self.region, "s3", "aws4_request"]
        let scope = steps.joined(separator: "/")
        let text = "AWS4-HMAC-SHA256\n\(time)\n\(scope)\n\(SHA256.hex(Array(request.utf8)))"
        let signature = (steps + [text]).reduce(Array("AWS4\(self.credentials.secret)".utf8)) {
            SHA256.hmac(Array($1.utf8), key: $0)
        }
        let authorization =
            "AWS4-HMAC-SHA256 Credential=\(self.credentials.id)/\(scope), "
            + "SignedHeaders=\(names), Signature=\(signature.hexadecimal)"
        return headers + [("authorization", authorization)]
    }

    /// The canonical form of a query.
    static func query(_ parameters: [String: String]) -> String {
        parameters.sorted { $0.key < $1.key }.map { "\($0)=\(self.escaped($1))" }.joined(
            separator: "&"
        )
    }

    /// Percent-encodes all but the unreserved characters of RFC 3986.
    static func escaped(_ text: String) -> String {
        text.utf8.map { byte in
            let letter = Character(UnicodeScalar(byte))
            let isKept =
                letter.isASCII && (letter.isLetter || letter.isNumber || "-._~".contains(letter))
            return isKept ? String(letter) : "%" + [byte].hexadecimal.uppercased()
        }.joined()
    }
}
