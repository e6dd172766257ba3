internal import ArgumentParser
internal import BanderaTLS
internal import Certificates

/// The command `bandera certificates init`.
struct CertificatesInitCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "init",
        abstract: "Create the certificate authority (CA) of a new cluster: ca.pem and ca-key.pem.",
        discussion: "Keep ca-key.pem secret and do not copy it to the nodes: with it, anyone can "
            + "issue certificates for your cluster."
    )

    @Option(help: "The cluster's name, such as bandera-production.")
    var cluster: String

    @Option(help: "The folder to write the files to.", completion: .directory)
    var directory: String

    @Option(help: "Validity of the CA in days.")
    var days: Int = 3_650

    @OptionGroup var output: OutputOptions

    func run() throws {
        let format = try self.output.format()
        let validity = try CertificateFiles.validity(days: self.days)
        try CertificateFiles.run {
            let authority = try CertificateAuthority.create(
                cluster: self.cluster,
                validity: validity
            )
            try CertificateFiles.write(authority.certificate, "ca", in: self.directory, format)
        }
    }
}
