internal import CBanderaOpenSSL

extension SHA256 {
    /// The 32 bytes of the HMAC-SHA256 of `message` (RFC 2104).
    package static func hmac(_ message: [UInt8], key: [UInt8]) -> [UInt8] {
        authenticationCode(of: message, key: key, digest: "SHA256", count: 32)
    }
}

/// The HMAC of `message` with a digest of `count` bytes.
func authenticationCode(of message: [UInt8], key: [UInt8], digest: String, count: Int) -> [UInt8] {
    OpenSSLLibrary.initialize()
    var code = [UInt8](repeating: 0, count: count)
    let result = EVP_Q_mac(
        nil,
        "HMAC",
        nil,
        digest,
        nil,
        key,
        key.count,
        message,
        message.count,
        &code,
        count,
        nil
    )
    precondition(result != nil, "libcrypto has no HMAC-\(digest)")
    return code
}
