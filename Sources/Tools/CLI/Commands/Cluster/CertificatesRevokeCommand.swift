internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTLS
internal import Flags

/// The command `bandera certificates revoke`.
struct CertificatesRevokeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "revoke",
        abstract: "Revoke certificates. Their connections end within seconds.",
        discussion: """
              bandera certificates revoke operator-ana.pem
              bandera certificates revoke 42006a3f5d1c9e0b7a6655443322110f
              bandera certificates revoke operator ana --reason "laptop stolen"
              bandera certificates revoke node 2
              bandera certificates revoke relay lima-1
              bandera certificates revoke sdk acme/production

            With a holder's name, all certificates that were issued for the holder until now are \
            revoked. Certificates that you issue afterwards are valid. A revocation cannot be undone.

            This command requires the role super_admin.

            JSON fields: action, kind, id, revision.
            """
    )

    @Argument(
        help: ArgumentHelp(
            "The certificate's file or serial number, or its holder: node, operator or sdk, and the "
                + "name.",
            valueName: "certificate"
        ),
        completion: .file(extensions: ["pem", "crt"])
    )
    var words: [String]

    @ArgumentParser.Flag(
        name: .customLong("own"),
        help: "Also revoke the certificate that this command uses."
    )
    var mayBeOwn = false

    @OptionGroup var why: ReasonOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let (certificates, expiresAt) = try self.certificates()
        let terms = CertificateRevocationTerms(expiresAt: expiresAt, mayBeOwn: self.mayBeOwn)
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("revoke", "certificate \(certificates.name)")
        ) { session in
            try await RevocationCheck.run(certificates, in: session)
            let mutation = Mutation(
                "revoke",
                "certificate",
                certificates.name,
                of: "",
                .cluster(.revoke(certificates, terms))
            )
            try await mutation.run(in: session, on: self.why.terms)
        }
    }

    /// What the arguments name, and when it expires; zero if that is not known.
    func certificates() throws -> (CertificateSelection, expiresAt: Timestamp) {
        let unknown = Timestamp(milliseconds: 0)
        if self.words.count == 2, let kind = CertificateHolder.Kind(rawValue: self.words[0]) {
            let holder = CertificateHolder(kind: kind, name: self.words[1])
            let name = try holder.identityName()
            return (.holder(name.path), unknown)
        }
        guard self.words.count == 1, let word = self.words.first else {
            throw CommandFailure.usage(
                "'\(self.words.joined(separator: " "))' names no certificate: expected a file, a serial "
                    + "number, or node, operator or sdk with a name"
            )
        }
        if Files.exist(word) {
            let certificate = try CertificateFiles.read(word)
            guard !certificate.isAuthority else {
                throw CommandFailure.usage(
                    "\(word) is a CA certificate, which cannot be revoked",
                    next: "replace the CA: see \"A stolen key\" in Certificates.md"
                )
            }
            let end = certificate.validity.notAfterSeconds * 1_000
            return (.serial(certificate.serial), Timestamp(milliseconds: end))
        }
        guard !SerialNumber.isShortened(word) else {
            throw CommandFailure.usage(
                "'\(word)' is only the beginning of a serial number",
                next: "'bandera certificates show FILE' prints the whole number"
            )
        }
        guard let serial = SerialNumber(word) else {
            throw CommandFailure.usage(
                "'\(word)' is neither a file nor a serial number",
                next: "'bandera certificates show FILE' prints the serial number of a certificate"
            )
        }
        return (.serial(serial.description), unknown)
    }
}
