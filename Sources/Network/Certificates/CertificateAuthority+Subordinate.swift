package import BanderaTLS
internal import CBanderaOpenSSL

extension CertificateAuthority {
    /// Creates an authority under this one: an issuing intermediate.
    ///
    /// Bandera's own authorities issue members themselves; an organization may have a root that
    /// does not.
    package func createSubordinate(
        validity: CertificateValidity
    ) throws(TLSError) -> CertificateAuthority {
        let chain = try PEMReader.certificates(
            .text(self.certificate.certificatePEM),
            what: "authority"
        )
        let ownKey = try PEMReader.key(.text(self.certificate.keyPEM), what: "authority")
        let issuer = try CertificateBuilder.adopt(copyOf: chain[0])
        let key = try CertificateBuilder.makeKey()
        let builder = try CertificateBuilder.make(
            commonName: "issuing authority",
            validity: validity,
            key: key
        )
        try builder.setIssuer(of: issuer)
        try builder.add(NID_basic_constraints, "critical,CA:TRUE,pathlen:0", issuer: issuer)
        try builder.add(NID_key_usage, "critical,keyCertSign,cRLSign", issuer: issuer)
        try builder.add(NID_subject_key_identifier, "hash", issuer: issuer)
        try builder.add(NID_authority_key_identifier, "keyid", issuer: issuer)
        return try Self.load(try builder.sign(with: ownKey, including: key))
    }
}
