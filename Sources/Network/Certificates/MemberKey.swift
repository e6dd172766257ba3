internal import BanderaCrypto
package import BanderaTLS
internal import CBanderaOpenSSL

/// A key that a member generates itself, so that the authority sees only the public half.
package enum MemberKey {
    /// A new private key, as PEM text.
    package static func make() throws(TLSError) -> String {
        let key = try CertificateBuilder.makeKey()
        return try CertificateBuilder.text(of: key)
    }

    /// The public half of the private key in a file, as PEM text.
    package static func publicKey(ofFile path: String) throws(TLSError) -> String {
        let key = try PEMReader.key(.file(path), what: "own")
        return try Self.publicText(key)
    }

    private static func publicText(_ key: borrowing PrivateKey) throws(TLSError) -> String {
        let raw = key.raw
        return try CertificateBuilder.encode("a key") { PEM_write_bio_PUBKEY($0, raw) }
    }

    /// Reads a public key of the kind that ``make()`` generates.
    static func read(publicKey: String) throws(TLSError) -> PrivateKey {
        let bio = try PEMReader.open(.text(publicKey), what: "public key")
        defer { BIO_free(bio) }
        // The empty passphrase keeps OpenSSL from asking for one on the terminal.
        var passphrase: CChar = 0
        let raw = PEM_read_bio_PUBKEY(bio, nil, nil, &passphrase)
        guard let raw, EVP_PKEY_is_a(raw, "EC") == 1, EVP_PKEY_get_bits(raw) == 256 else {
            EVP_PKEY_free(raw)
            throw TLSError(
                .certificate,
                "the public key is not an EC key of 256 bits in PEM format",
                cause: OpenSSLFailure.take().text
            )
        }
        return PrivateKey(adopting: raw)
    }
}
