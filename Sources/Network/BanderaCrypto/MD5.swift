internal import CBanderaOpenSSL

/// MD5, only for protocols that require it as a checksum.
package enum MD5 {
    /// `nil` if libcrypto has no MD5, as in FIPS mode.
    package static func digest(_ bytes: [UInt8]) -> [UInt8]? {
        OpenSSLLibrary.initialize()
        var digest = [UInt8](repeating: 0, count: 16)
        let isDone = EVP_Q_digest(nil, "MD5", nil, bytes, bytes.count, &digest, nil) == 1
        OpenSSLFailure.clear()
        return isDone ? digest : nil
    }
}
