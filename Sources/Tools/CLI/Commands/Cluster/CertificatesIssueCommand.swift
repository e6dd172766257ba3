internal import ArgumentParser
internal import BanderaTLS
internal import Certificates

/// The command `bandera certificates issue`.
struct CertificatesIssueCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "issue",
        abstract: "Issue a certificate for a node, a relay, an operator or an SDK.",
        discussion: """
              bandera certificates issue node 1 --directory DIR --host node-1.example
              bandera certificates issue relay lima-1 --directory DIR --host lima-1.example
              bandera certificates issue operator ana --directory DIR
              bandera certificates issue sdk acme/production --directory DIR

            Writes the certificate and its key, such as node-1.pem and node-1-key.pem, to the \
            folder of the ca.pem and ca-key.pem that 'certificates init' created.

            With --replace, the previous certificate is kept, such as in node-1-previous.pem, so that \
            you can revoke it.
            """
    )

    @Argument(help: "Who the certificate is for: node, relay, operator or sdk.")
    var kind: CertificateHolder.Kind

    @Argument(
        help:
            "The node ID, the name of a relay or an operator, or organization/environment for an SDK."
    )
    var name: String

    @Option(help: "The folder with ca.pem and ca-key.pem.", completion: .directory)
    var directory: String

    @Option(
        name: .customLong("host"),
        help: ArgumentHelp(
            "A host name or IP address of the node or relay. May be repeated.",
            valueName: "host"
        )
    )
    var hosts: [String] = []

    @Option(help: "Validity of the certificate in days.")
    var days: Int = 365

    @Flag(
        name: .customLong("replace"),
        help: "Replace the files of the previous certificate with the same name."
    )
    var isReplacing = false

    @OptionGroup var output: OutputOptions

    func run() throws {
        let format = try self.output.format()
        let validity = try CertificateFiles.validity(days: self.days)
        let name = try self.holder.identityName()
        try CertificateFiles.run {
            let issuer = try CertificateIssuer(directory: self.directory)
            let issued = try issuer.authority.issue(
                try PeerIdentity(cluster: issuer.cluster, name: name),
                dnsNames: self.hosts.filter { !Self.isAddress($0) },
                ipAddresses: self.hosts.filter(Self.isAddress),
                validity: validity
            )
            try CertificateFiles.write(
                issued,
                name.fileName,
                in: self.directory,
                replacing: self.isReplacing,
                format
            )
        }
    }

    /// Who the arguments name.
    var holder: CertificateHolder { CertificateHolder(kind: self.kind, name: self.name) }

    /// Whether a host is an IP address rather than a name.
    static func isAddress(_ host: String) -> Bool {
        host.contains(":") || host.allSatisfy { $0.isASCII && ($0.isNumber || $0 == ".") }
    }
}
