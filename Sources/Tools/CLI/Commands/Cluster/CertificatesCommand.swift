internal import ArgumentParser

/// The command `bandera certificates`.
struct CertificatesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "certificates",
        abstract:
            "Create, renew, show and revoke the TLS certificates of nodes, operators and SDKs.",
        subcommands: [
            CertificatesInitCommand.self, CertificatesIssueCommand.self,
            CertificatesRenewCommand.self,
            CertificatesShowCommand.self, CertificatesRevokeCommand.self,
            CertificatesRevokedCommand.self,
        ]
    )
}
