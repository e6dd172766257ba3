internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTLS
internal import Certificates
internal import FoundationEssentials
internal import LocalCluster

/// The command `bandera cluster create`.
struct ClusterCreateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create",
        abstract: "Create a cluster on this machine, run its first node, and print join tokens.",
        discussion: """
              bandera cluster create --host flags-1.example.com --region MX

            The command creates the CA, the node's configuration and an operator profile, and prints \
            a sign-in link for the panel. The CA's key stays on this machine, in pki/ca-key.pem.

            Run the same command after a restart: it starts the existing node, and prints no secrets.
            """
    )

    @OptionGroup var place: NodePlaceOptions

    @Option(help: "The cluster's name. It cannot be changed later.")
    var cluster = "bandera"

    @Option(help: "The number of join tokens to print.")
    var tokens = 2

    @OptionGroup var token: JoinTokenOptions
    @OptionGroup var files: NodeFolderOptions
    @OptionGroup var log: LogOptions

    private static let administrator = "operator-admin"

    func run() async throws {
        let (place, folder) = (try self.place.place(), try self.files.folder())
        let (count, lifetime) = (self.tokens, try self.token.lifetime())
        guard (0...JoinDesk.tokensMax).contains(count) else {
            throw CommandFailure.usage("--tokens must be from 0 to \(JoinDesk.tokensMax)")
        }
        try await LocalSetup.explaining("cannot create the cluster") {
            if try !folder.isConfigured(by: .creating) { try await self.write(folder, place) }
            let node = try LocalSetup(folder)
            try await node.run(at: place, log: self.log) {
                guard folder.isUnfinished(.creating) else {
                    // A missing or expired CA must not keep the node from running.
                    if !folder.isService { try? await JoinDesk(node).serve() }
                    return
                }
                let link = try await Self.signInLink(node)
                let desk = try JoinDesk(node)
                let tokens = try await desk.makeTokens(count, lifetime: lifetime)
                try await desk.openPort()
                StandardStreams.output(
                    Self.introduction(node, link: link)
                        + JoinTokenOptions.instructions(for: tokens, of: node)
                )
                folder.finish(.creating)
                if folder.isService { try await desk.serve(tokens) } else { try await desk.serve() }
            }
        }
    }

    private func write(_ folder: NodeFolder, _ place: NodePlace) async throws {
        let validity = try CertificateFiles.validity(days: NodePlace.certificateDays)
        let authority = try CertificateAuthority.create(cluster: self.cluster, validity: validity)
        let publicKey = try folder.begin(.creating)
        try Files.makeFolder(folder.pki)
        try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: folder.pki)
        let admin = try PeerIdentity(cluster: self.cluster, name: .operator("admin"))
        for (name, issued) in [
            ("ca", authority.certificate),
            (Self.administrator, try authority.issue(admin, validity: validity)),
        ] {
            let (certificate, key) = CertificateFiles.paths(name, in: folder.pki)
            try issued.write(certificatePath: certificate, keyPath: key)
        }
        let issuer = try CertificateIssuer(directory: folder.pki)
        let certificate = try place.certify(publicKey, as: 1, by: issuer)
        for path in [folder.certificates.certificate, "\(folder.pki)/node-1.pem"] {
            try NodeFolder.write(certificate, to: path)
        }
        try Files.makeFolder(folder.data)
        for path in [folder.certificates.ca, FirstStart.path(in: folder.data)] {
            try NodeFolder.write(authority.certificate.certificatePEM, to: path)
        }
        try await place.holdPorts(as: folder.certificates) {}
        try folder.configure(
            node: 1,
            of: self.cluster,
            at: place,
            beside: [],
            identity: "pki/\(Self.administrator)"
        )
    }

    private static func signInLink(_ node: LocalSetup) async throws -> String {
        let identity = CertificateFiles.paths(self.administrator, in: node.folder.pki)
        let client = try node.connect(as: identity)
        defer { client.shutdown() }
        let answer = try await LocalSetup.persist { try await client.call(SignInLinkRequest()) }
        return answer.origin + answer.path
    }

    private static func introduction(_ node: LocalSetup, link: String) -> String {
        let folder = node.folder
        let status = folder.isService ? "sudo" : "BANDERA_PROFILE=\(folder.profile)"
        let trust =
            link.hasPrefix("https:")
            ? " Your browser warns until it trusts \(folder.certificates.ca)." : ""
        return """
            Created the cluster \(node.cluster), with node 1 in \(node.own.region).
            The CA's key is \(folder.pki)/ca-key.pem, and exists only on this machine. Back it up.

            Check the cluster:

              \(status) bandera cluster status

            Sign in to the panel within 10 minutes; '\(status) bandera panel' prints another link.\(trust)

              \(link)


            """
    }
}
