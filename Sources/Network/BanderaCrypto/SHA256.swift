internal import CBanderaOpenSSL

/// SHA-256 by libcrypto: for secrets, and for much at a time.
package enum SHA256 {
    /// Looked up once: each look-up takes longer than a short text.
    nonisolated(unsafe) private static let method = {
        OpenSSLLibrary.initialize()
        return EVP_MD_fetch(nil, "SHA256", nil)
    }()

    /// The 32 bytes of the digest of `bytes`.
    package static func digest(_ bytes: Span<UInt8>) -> InlineArray<32, UInt8> {
        var digest = InlineArray<32, UInt8>(repeating: 0)
        var target = digest.mutableSpan
        let isDone = target.withUnsafeMutableBufferPointer { target in
            bytes.withUnsafeBufferPointer { bytes in
                EVP_Digest(
                    bytes.baseAddress,
                    bytes.count,
                    target.baseAddress,
                    nil,
                    self.method,
                    nil
                )
            }
        }
        precondition(isDone == 1, "libcrypto has no SHA-256")
        return digest
    }

    /// The digest of `bytes` as 64 lower-case hexadecimal digits.
    package static func hex(_ bytes: [UInt8]) -> String {
        let digest = self.digest(bytes.span)
        return digest.span.hexadecimal
    }
}
