package import BanderaTLS

/// A certificate with its private key, as PEM text.
package struct IssuedCertificate: Sendable {
    package let certificatePEM: String
    /// Secret: never log it.
    package let keyPEM: String

    package init(certificatePEM: String, keyPEM: String) {
        self.certificatePEM = certificatePEM
        self.keyPEM = keyPEM
    }

    /// Writes both files atomically, the key with mode 0600 and the certificate with 0644.
    ///
    /// The key is written first: a certificate on disk always has its key beside it.
    package func write(certificatePath: String, keyPath: String) throws(TLSError) {
        try SecretFile.write(self.keyPEM, to: keyPath, mode: 0o600)
        try SecretFile.write(self.certificatePEM, to: certificatePath, mode: 0o644)
    }

}
