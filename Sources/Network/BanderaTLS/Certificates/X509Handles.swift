internal import BanderaCrypto
internal import CBanderaOpenSSL

/// A private key of OpenSSL.
package struct PrivateKey: ~Copyable {
    package let raw: OpaquePointer

    package init(adopting raw: OpaquePointer) { self.raw = raw }

    deinit { EVP_PKEY_free(self.raw) }
}

/// One or more certificates of OpenSSL, in the order of their file.
package struct CertificateChain: ~Copyable {
    private var raw: [OpaquePointer] = []

    init() {}

    deinit {
        for certificate in self.raw { X509_free(certificate) }
    }

    var count: Int { self.raw.count }

    /// Borrowed: valid while the chain lives.
    package subscript(index: Int) -> OpaquePointer { self.raw[index] }

    mutating func append(adopting certificate: OpaquePointer) { self.raw.append(certificate) }
}

/// The own certificate chain with its key and what it says.
final class Credentials {
    let chain: CertificateChain
    let key: PrivateKey
    let identity: PeerIdentity?
    let description: CertificateDescription

    init(
        chain: consuming CertificateChain,
        key: consuming PrivateKey,
        identity: PeerIdentity?,
        description: CertificateDescription
    ) {
        self.chain = chain
        self.key = key
        self.identity = identity
        self.description = description
    }
}

extension PrivateKey {
    /// A new key of the smallest kind.
    static func makeEd25519() throws(TLSError) -> PrivateKey {
        OpenSSLFailure.clear()
        guard let key = copenssl_generate_ed25519() else {
            throw TLSError(
                .certificate,
                "OpenSSL could not make a key",
                cause: OpenSSLFailure.take().text
            )
        }
        return PrivateKey(adopting: key)
    }
}

extension String {
    /// The text written to a memory BIO.
    package init(memoryBIO bio: OpaquePointer) {
        var start: UnsafeMutablePointer<CChar>?
        let count = copenssl_bio_memory(bio, &start)
        self = String(
            decoding: UnsafeRawBufferPointer(start: start, count: Swift.max(count, 0)),
            as: UTF8.self
        )
    }
}
