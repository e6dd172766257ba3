internal import CBanderaOpenSSL

/// The certificate authorities that a context trusts, in short.
package struct TrustedAuthorities: Hashable, Sendable {
    /// When the last of them expires, in seconds since 1970: no certificate is accepted for longer.
    package let expiresAt: Int64
    private let marks: Set<UInt64>

    package static func read(
        _ authority: TLSConfiguration.PEM
    ) throws(TLSError) -> TrustedAuthorities {
        try TrustedAuthorities(PEMReader.certificates(authority, what: "authority"))
    }

    init(_ certificates: borrowing CertificateChain) throws(TLSError) {
        var last = Int64.min
        var marks: Set<UInt64> = []
        for index in 0..<certificates.count {
            last = max(last, try CertificateValidity.read(certificates[index]).notAfterSeconds)
            marks.insert(Self.mark(of: certificates[index]))
        }
        (self.expiresAt, self.marks) = (last, marks)
    }

    /// Whether one of them vouched for a certificate.
    package func vouch(for certificate: PeerCertificate) -> Bool {
        self.marks.contains(certificate.authority)
    }

    /// What tells an authority's certificate from others: a part of its SHA-256.
    static func mark(of certificate: OpaquePointer) -> UInt64 {
        var digest = [UInt8](repeating: 0, count: Int(EVP_MAX_MD_SIZE))
        var count: CUnsignedInt = 0
        guard X509_digest(certificate, EVP_sha256(), &digest, &count) == 1 else { return 0 }
        return digest[..<8].reduce(0) { $0 << 8 | UInt64($1) }
    }
}
