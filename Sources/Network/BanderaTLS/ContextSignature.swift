internal import BanderaCrypto
internal import CBanderaOpenSSL

/// Ed25519 signatures of who a context is about.
package enum ContextSignature {
    /// The text of a PEM file.
    package static func read(_ path: String) throws(TLSError) -> String {
        try PEMReader.text(.file(path), what: "context")
    }

    /// A new private key in PEM.
    package static func makeKey() throws(TLSError) -> String {
        let key = try PrivateKey.makeEd25519()
        guard let bio = BIO_new(BIO_s_secmem()) else { throw Self.failed("make a key") }
        defer { BIO_free(bio) }
        guard PEM_write_bio_PKCS8PrivateKey(bio, key.raw, nil, nil, 0, nil, nil) == 1 else {
            throw Self.failed("write a key")
        }
        return String(memoryBIO: bio)
    }

    /// Writes a new private key to a file that only its owner can read.
    package static func writeKey(to path: String) throws(TLSError) {
        try SecretFile.write(try self.makeKey(), to: path, mode: 0o600)
    }

    /// The public key of a private one, in 64 lower-case hexadecimal digits.
    package static func publicKey(of source: TLSConfiguration.PEM) throws(TLSError) -> String {
        let key = try PEMReader.key(source, what: "context")
        var bytes = [UInt8](repeating: 0, count: Self.keyBytes)
        var count = bytes.count
        guard EVP_PKEY_get_raw_public_key(key.raw, &bytes, &count) == 1, count == Self.keyBytes
        else { throw Self.failed("read an Ed25519 key from \(PEMReader.name(source))") }
        return bytes.hexadecimal
    }

    /// The signature of a text, in lower-case hexadecimal.
    package static func sign(
        _ text: String,
        with source: TLSConfiguration.PEM
    ) throws(TLSError) -> String {
        let key = try PEMReader.key(source, what: "context")
        guard let context = EVP_MD_CTX_new() else { throw Self.failed("sign") }
        defer { EVP_MD_CTX_free(context) }
        let message = Array(text.utf8)
        var signature = [UInt8](repeating: 0, count: Self.signatureBytes)
        var count = signature.count
        guard EVP_DigestSignInit(context, nil, nil, nil, key.raw) == 1,
            EVP_DigestSign(context, &signature, &count, message, message.count) == 1,
            count == Self.signatureBytes
        else {
            throw Self.failed("sign with \(PEMReader.name(source)), which must be an Ed25519 key")
        }
        return signature.hexadecimal
    }

    /// Whether `signature` is that of a text by the private key of a public one, both in hexadecimal.
    package static func isValid(_ signature: String, of text: String, by publicKey: String) -> Bool
    {
        guard let signature = Self.bytes(signature), signature.count == Self.signatureBytes,
            let raw = Self.bytes(publicKey), raw.count == Self.keyBytes
        else { return false }
        defer { OpenSSLFailure.clear() }
        guard let key = EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nil, raw, raw.count) else {
            return false
        }
        defer { EVP_PKEY_free(key) }
        guard let context = EVP_MD_CTX_new() else { return false }
        defer { EVP_MD_CTX_free(context) }
        let message = Array(text.utf8)
        return EVP_DigestVerifyInit(context, nil, nil, nil, key) == 1
            && EVP_DigestVerify(context, signature, signature.count, message, message.count) == 1
    }

    private static let keyBytes = 32
    private static let signatureBytes = 64

    private static func bytes(_ hex: String) -> [UInt8]? {
        let digits = hex.utf8.map { Character(UnicodeScalar($0)).hexDigitValue }
        guard digits.count % 2 == 0, !digits.contains(nil) else { return nil }
        return stride(from: 0, to: digits.count, by: 2).map { index in
            UInt8((digits[index] ?? 0) << 4 | (digits[index + 1] ?? 0))
        }
    }

    private static func failed(_ what: String) -> TLSError {
        TLSError(
            .certificate,
            "OpenSSL could not \(what)",
            cause: OpenSSLFailure.take().text
        )
    }
}
