internal import CBanderaOpenSSL

extension SHA256 {
    /// The 32 bytes of the HMAC-SHA256 of `message` (RFC 2104).
    package static func hmac(_ message: [UInt8], key: [UInt8]) -> [UInt8] {
        OpenSSLLibrary.initialize()
        var code = [UInt8](repeating: 0, count: 32)
        let result = EVP_Q_mac(
            nil,
            "HMAC",
            nil,
            "SHA256",
            nil,
            key,
            key.count,
            message,
            message.count,
            &code,
            32,
            nil
        )
        precondition(result != nil, "libcrypto has no HMAC-SHA256")
        return code
    }
}
