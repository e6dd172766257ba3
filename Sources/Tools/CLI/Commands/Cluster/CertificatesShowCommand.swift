internal import ArgumentParser
internal import BanderaTLS

/// The command `bandera certificates show`.
struct CertificatesShowCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show the contents of a certificate.",
        discussion:
            "JSON fields: subject, issuer, serial, names, not_before, not_after, authority, sha256."
    )

    @Argument(
        help: "A certificate file in PEM format.",
        completion: .file(extensions: ["pem", "crt"])
    )
    var file: String

    @OptionGroup var output: OutputOptions

    func run() throws {
        let format = try self.output.format()
        try CertificateFiles.run {
            let description = try CertificateDescription.load(path: self.file)
            StandardStreams.output(CertificateRendering.document(description).rendered(format))
        }
    }
}
