internal import CBanderaOpenSSL

/// A key for AES-256-GCM.
///
/// A nonce MUST NOT be used twice with one key.
package struct GCMKey: Sendable {
    package static let keyBytes = 32
    package static let nonceBytes = 12
    package static let tagBytes = 16

    /// Looked up once: each look-up takes longer than a short text.
    nonisolated(unsafe) private static let method = {
        OpenSSLLibrary.initialize()
        return EVP_CIPHER_fetch(nil, "AES-256-GCM", nil)
    }()

    private let key: [UInt8]

    package init(_ key: [UInt8]) {
        precondition(key.count == Self.keyBytes)
        self.key = key
    }

    /// A nonce from OpenSSL's generator; Swift's own makes a system call for each number.
    static func randomNonce() throws(CipherError) -> [UInt8] {
        OpenSSLLibrary.initialize()
        var nonce = [UInt8](repeating: 0, count: Self.nonceBytes)
        guard RAND_bytes(&nonce, CInt(Self.nonceBytes)) == 1 else {
            throw CipherError("make a nonce")
        }
        return nonce
    }

    /// Derives `count` bytes from a passphrase with scrypt: N = 32768, r = 8, p = 3, in 32 MiB.
    package static func derive(
        _ count: Int,
        from passphrase: String,
        salt: String
    ) throws(CipherError) -> [UInt8] {
        OpenSSLLibrary.initialize()
        var bytes = [UInt8](repeating: 0, count: count)
        let code = EVP_PBE_scrypt(
            passphrase,
            passphrase.utf8.count,
            salt,
            salt.utf8.count,
            1 << 15,
            8,
            3,
            64 << 20,
            &bytes,
            count
        )
        guard code == 1 else { throw CipherError("derive a key") }
        return bytes
    }

    /// Returns the ciphertext, followed by the tag that also authenticates `context`.
    package func seal(
        _ text: [UInt8],
        nonce: [UInt8],
        context: [UInt8] = []
    ) throws(CipherError) -> [UInt8] {
        precondition(nonce.count == Self.nonceBytes)
        guard let cipher = EVP_CIPHER_CTX_new() else { throw CipherError("encrypt") }
        defer { EVP_CIPHER_CTX_free(cipher) }
        var sealed = [UInt8](repeating: 0, count: text.count + Self.tagBytes)
        var tag = [UInt8](repeating: 0, count: Self.tagBytes)
        var count: CInt = 0
        var end: UInt8 = 0
        guard EVP_EncryptInit_ex(cipher, Self.method, nil, self.key, nonce) == 1,
            EVP_EncryptUpdate(cipher, nil, &count, context, CInt(context.count)) == 1,
            EVP_EncryptUpdate(cipher, &sealed, &count, text, CInt(text.count)) == 1,
            EVP_EncryptFinal_ex(cipher, &end, &count) == 1,
            EVP_CIPHER_CTX_ctrl(cipher, EVP_CTRL_AEAD_GET_TAG, CInt(Self.tagBytes), &tag) == 1
        else { throw CipherError("encrypt") }
        sealed.replaceSubrange(text.count..., with: tag)
        return sealed
    }

    /// Reverses `seal`; `nil` if the key, the nonce, the context or a byte differs.
    package func open(_ sealed: [UInt8], nonce: [UInt8], context: [UInt8] = []) -> [UInt8]? {
        defer { OpenSSLFailure.clear() }
        guard sealed.count >= Self.tagBytes, nonce.count == Self.nonceBytes,
            let cipher = EVP_CIPHER_CTX_new()
        else { return nil }
        defer { EVP_CIPHER_CTX_free(cipher) }
        var tag = Array(sealed.suffix(Self.tagBytes))
        var text = [UInt8](repeating: 0, count: sealed.count - Self.tagBytes)
        var count: CInt = 0
        var end: UInt8 = 0
        guard EVP_DecryptInit_ex(cipher, Self.method, nil, self.key, nonce) == 1,
            EVP_DecryptUpdate(cipher, nil, &count, context, CInt(context.count)) == 1,
            EVP_DecryptUpdate(cipher, &text, &count, sealed, CInt(text.count)) == 1,
            EVP_CIPHER_CTX_ctrl(cipher, EVP_CTRL_AEAD_SET_TAG, CInt(Self.tagBytes), &tag) == 1,
            EVP_DecryptFinal_ex(cipher, &end, &count) == 1
        else { return nil }
        return text
    }
}

/// OpenSSL failed to encrypt or to derive a key, usually for lack of memory.
package struct CipherError: Error, CustomStringConvertible {
    package let description: String

    fileprivate init(_ action: String) {
        let cause = OpenSSLFailure.take().text.map { " [\($0)]" } ?? ""
        self.description = "OpenSSL could not \(action)\(cause)"
    }
}
