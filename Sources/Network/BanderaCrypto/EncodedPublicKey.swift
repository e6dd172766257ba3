internal import CBanderaOpenSSL

/// A public key as a DER SubjectPublicKeyInfo, for signatures with SHA-256.
package struct EncodedPublicKey: Sendable {
    private let bytes: [UInt8]

    package init(_ bytes: [UInt8]) { self.bytes = bytes }

    /// Whether it is an elliptic-curve key of 256 bits, or an RSA key of 2,048 to 8,192 bits.
    package var isSupported: Bool {
        self.holds { key in
            let bits = EVP_PKEY_get_bits(key)
            if EVP_PKEY_is_a(key, "EC") == 1 { return bits == 256 }
            return EVP_PKEY_is_a(key, "RSA") == 1 && (2_048...8_192).contains(bits)
        }
    }

    /// Whether the private key has signed `message`; an ECDSA signature is in DER.
    package func verifies(_ signature: [UInt8], of message: [UInt8]) -> Bool {
        self.holds { key in
            guard let context = EVP_MD_CTX_new() else { return false }
            defer { EVP_MD_CTX_free(context) }
            return EVP_DigestVerifyInit(context, nil, EVP_sha256(), nil, key) == 1
                && EVP_DigestVerify(context, signature, signature.count, message, message.count)
                    == 1
        }
    }

    /// `false` if the key cannot be read.
    private func holds(_ condition: (OpaquePointer) -> Bool) -> Bool {
        OpenSSLLibrary.initialize()
        defer { OpenSSLFailure.clear() }
        let key = self.bytes.withUnsafeBufferPointer { bytes in
            var start = bytes.baseAddress
            return d2i_PUBKEY(nil, &start, bytes.count)
        }
        defer { EVP_PKEY_free(key) }
        return key.map(condition) ?? false
    }
}
