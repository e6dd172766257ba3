internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol

/// The command `bandera certificates revoked`.
struct CertificatesRevokedCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "revoked",
        abstract: "List the revoked certificates.",
        discussion: """
            The cluster forgets a revocation when its certificates have expired. The history keeps it, \
            with its reason:

              bandera history export --platform --kind certificate

            This command requires the role super_admin.

            JSON fields: revision, revocations (serial or holder, revoked_at, revoked_by, expires_at, \
            revision).
            """
    )

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("list", "the revoked certificates")
        ) { session in
            let answer = try await session.client.call(RevocationsRequest())
            session.answer(CertificateRendering.document(answer))
        }
    }
}
