internal import BanderaTLS
internal import Certificates
internal import Flags

/// The certificate authority in a folder from `certificates init`.
struct CertificateIssuer {
    /// A new certificate that is not written yet.
    struct Renewal {
        let issued: IssuedCertificate
        /// The file name, without its extension.
        let file: String
        let end: Timestamp
    }

    let authority: CertificateAuthority
    let cluster: String
    /// When the CA certificate expires.
    let end: Timestamp

    init(directory: String) throws {
        let (path, key) = CertificateFiles.paths("ca", in: directory)
        self.authority = try CertificateAuthority.load(certificatePath: path, keyPath: key)
        let certificate = try CertificateDescription.load(path: path)
        guard let cluster = certificate.names(after: "URI:spiffe://").first else {
            throw CommandFailure(
                .failed,
                "cannot find the cluster's name in \(path): use a CA certificate from 'bandera "
                    + "certificates init'"
            )
        }
        self.cluster = cluster
        self.end = CertificateAnswer(certificate: certificate).end
        guard self.end > SystemClock.now else {
            throw CommandFailure(
                .failed,
                "the CA certificate \(path) expired at \(self.end.rfc3339)",
                next: "create a new CA with 'bandera certificates init'"
            )
        }
    }

    /// Issues a certificate with the names of `old` and, without `days`, with its lifetime.
    func renew(_ old: CertificateDescription, days: Int?) throws -> Renewal {
        guard let identity = old.identity, identity.cluster == self.cluster else {
            throw CommandFailure(
                .failed,
                "the certificate of \(old.subject) does not belong to the cluster \(self.cluster)",
                next: "use a CA that was created with the same --cluster"
            )
        }
        let lifetime = (old.validity.notAfterSeconds - old.validity.notBeforeSeconds) / 86_400
        let validity = try CertificateFiles.validity(days: days ?? max(1, Int(lifetime)))
        return Renewal(
            issued: try self.authority.issue(
                identity,
                dnsNames: old.names(after: "DNS:"),
                ipAddresses: old.names(after: "IP:"),
                validity: validity
            ),
            file: identity.name.fileName,
            end: Timestamp(milliseconds: validity.notAfterSeconds * 1_000)
        )
    }
}

extension CertificateDescription {
    /// The alternative names that start with `prefix`, without it.
    fileprivate func names(after prefix: String) -> [String] {
        self.alternativeNames.filter { $0.hasPrefix(prefix) }.map {
            String($0.dropFirst(prefix.count))
        }
    }
}

extension PeerIdentity.Name {
    /// The name of the certificate's file without its extension, such as `node-1`.
    var fileName: String { self.path.replacing("/", with: "-") }
}
