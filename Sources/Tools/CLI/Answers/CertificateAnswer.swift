internal import BanderaTLS
internal import Flags

/// The contents of a certificate.
struct CertificateAnswer: JSONAnswer {
    let certificate: CertificateDescription

    func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("subject", self.certificate.subject)
        json.member("issuer", self.certificate.issuer)
        json.member("serial", self.certificate.serial)
        json.member("names", self.certificate.alternativeNames)
        json.name("not_before")
        json.time(self.start)
        json.name("not_after")
        json.time(self.end)
        json.member("authority", self.certificate.isAuthority)
        json.member("sha256", self.certificate.fingerprint)
        json.endObject()
    }

    /// When it becomes valid.
    var start: Timestamp {
        Timestamp(milliseconds: self.certificate.validity.notBeforeSeconds * 1_000)
    }

    /// When it expires.
    var end: Timestamp {
        Timestamp(milliseconds: self.certificate.validity.notAfterSeconds * 1_000)
    }
}
