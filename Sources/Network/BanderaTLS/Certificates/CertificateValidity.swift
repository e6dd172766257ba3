/// From when until when a certificate is valid, in seconds since 1970-01-01T00:00:00Z.
package struct CertificateValidity: Sendable, Equatable {
    package let notBeforeSeconds: Int64
    package let notAfterSeconds: Int64

    package init(notBeforeSeconds: Int64, notAfterSeconds: Int64) {
        self.notBeforeSeconds = notBeforeSeconds
        self.notAfterSeconds = notAfterSeconds
    }
}
