internal import ArgumentParser
internal import BanderaTLS
internal import Flags
internal import FoundationEssentials

/// The command `bandera certificates renew`.
struct CertificatesRenewCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "renew",
        abstract: "Renew certificates, with new keys and the same names and hosts.",
        discussion: """
              bandera certificates renew node 1 --directory DIR
              bandera certificates renew --all --within-days 30 --directory DIR
              bandera certificates renew --all --from DIR --directory NEW-DIR

            Copy the new certificate and key over the old files. Nodes and SDKs load them without \
            a restart. The previous certificate stays valid, and is kept in a file such as \
            node-1-previous.pem.

            JSON fields: renewed (certificate, key, not_after).
            """
    )

    @Argument(help: "Who the certificate is for: node, operator or sdk.")
    var kind: CertificateHolder.Kind?

    @Argument(help: "The node ID, the operator's name, or organization/environment for an SDK.")
    var name: String?

    @ArgumentParser.Flag(help: "Renew all certificates in the folder, except the CA's.")
    var all = false

    @Option(help: "The folder with ca.pem and ca-key.pem.", completion: .directory)
    var directory: String

    @Option(
        help: "Read the old certificates from this folder, to move them to a new CA.",
        completion: .directory
    )
    var from: String?

    @Option(help: "Only renew certificates that expire within this number of days.")
    var withinDays: UInt16?

    @Option(help: "Validity in days (default: that of the old certificate).")
    var days: Int?

    @OptionGroup var output: OutputOptions

    func run() throws {
        let format = try self.output.format()
        let old = try self.selected()
        try CertificateFiles.run {
            let issuer = try CertificateIssuer(directory: self.directory)
            // An invalid certificate fails the command before any file changes.
            let renewals = try old.filter(self.isDue).map { try issuer.renew($0, days: self.days) }
            for renewal in renewals {
                try CertificateFiles.store(renewal.issued, renewal.file, in: self.directory)
            }
            if renewals.contains(where: { $0.end > issuer.end }) {
                StandardStreams.warn(
                    "the CA expires first, at \(issuer.end.rfc3339); replace it before then"
                )
            }
            StandardStreams.output(self.document(renewals).rendered(format))
        }
    }

    /// The certificates that the arguments name.
    private func selected() throws(CommandFailure) -> [CertificateDescription] {
        let folder = self.from ?? self.directory
        if let kind = self.kind, let name = self.name, !self.all {
            let holder = try CertificateHolder(kind: kind, name: name).identityName()
            let path = CertificateFiles.paths(holder.fileName, in: folder).certificate
            let certificate = try CertificateFiles.read(path)
            guard certificate.identity?.name == holder else {
                throw CommandFailure(.failed, "\(path) is not a certificate of \(holder.path)")
            }
            return [certificate]
        }
        guard self.all, self.kind == nil else {
            throw .usage("name one certificate, such as 'node 1', or use --all")
        }
        var found: [CertificateDescription] = []
        for file in ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).sorted()
        {
            guard file.hasSuffix(".pem"),
                CertificateHolder.Kind.allCases.contains(where: {
                    file.hasPrefix("\($0.rawValue)-")
                })
            else { continue }
            do throws(CommandFailure) {
                let certificate = try CertificateFiles.read("\(folder)/\(file)")
                // Skips previous certificates and copies.
                if certificate.identity.map({ $0.name.fileName + ".pem" }) == file {
                    found.append(certificate)
                }
            } catch {
                guard file.hasSuffix("-key.pem") else { throw error }
            }
        }
        guard !found.isEmpty else {
            throw CommandFailure(
                .failed,
                "cannot find certificates such as node-1.pem in \(folder)",
                next: "name the folder of the old certificates with --from"
            )
        }
        return found
    }

    private func isDue(_ certificate: CertificateDescription) -> Bool {
        let left = CertificateAnswer(certificate: certificate).end.milliseconds(
            since: SystemClock.now
        )
        return self.withinDays.map { left <= Int64($0) * 86_400_000 } ?? true
    }

    private func document(_ renewals: [CertificateIssuer.Renewal]) -> Document {
        let rows = renewals.map {
            (CertificateFiles.paths($0.file, in: self.directory), $0.end.rfc3339)
        }
        let lines = rows.map { "renewed \($0.certificate) and its key, valid until \($1)" }
        return Document(
            text: lines.isEmpty ? "no certificate needs renewal" : lines.joined(separator: "\n")
        ) { json in
            json.beginObject()
            json.name("renewed")
            json.beginArray()
            for (paths, end) in rows {
                json.beginObject()
                json.member("certificate", paths.certificate)
                json.member("key", paths.key)
                json.member("not_after", end)
                json.endObject()
            }
            json.endArray()
            json.endObject()
        }
    }
}
