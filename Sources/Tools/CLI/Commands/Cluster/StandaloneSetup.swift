internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTLS
internal import Certificates
internal import Flags
internal import FoundationEssentials
internal import Node

/// The certificates, the profile and the greeting of a node without a configured cluster.
struct StandaloneSetup {
    /// The profile in the data folder, which commands use if they have no endpoints.
    static let profileName = "profile.json"
    private static let days = 3_650
    /// Apple's systems reject server certificates that are valid for longer.
    private static let webDays = 820

    private let configuration: NodeConfiguration
    private let hosts: [String]
    private let isPublished: Bool

    /// Returns `nil` for the node of a configured cluster.
    init?(_ configuration: NodeConfiguration) {
        guard let standalone = configuration.standalone else { return nil }
        self.configuration = configuration
        let local = ["localhost", "127.0.0.1"]
        self.hosts = local + [standalone.host].compactMap(\.self).filter { !local.contains($0) }
        self.isPublished = standalone.host != nil
    }

    private var folder: String { "\(self.configuration.data)/\(StandaloneNode.certificateFolder)" }

    private var administrator: (certificate: String, key: String) {
        CertificateFiles.paths("operator-admin", in: self.folder)
    }

    /// The client port as this machine reaches it.
    private var endpoint: String {
        (self.configuration.listen.client ?? "").replacing("0.0.0.0", with: "127.0.0.1")
    }

    /// Whether the node has had its first start.
    var exists: Bool { Files.exist(self.configuration.credentials.certificate) }

    /// Creates the certificates that are missing, and writes the profile.
    func prepare() throws {
        let member = NodeFolder(path: "\(self.configuration.data.dropLast("single".count))node")
        if !self.exists, self.configuration.data.hasSuffix("/bandera/single"),
            Files.exist(member.configuration)
        {
            throw CommandFailure(
                .failed,
                "this machine has a node of a cluster, in \(member.path)",
                next: "repeat its 'bandera cluster create' or 'join'; for a separate single node, "
                    + "set BANDERA__DATA"
            )
        }
        do {
            try FileManager.default.createDirectory(
                atPath: self.configuration.data,
                withIntermediateDirectories: true,
                attributes: [.posixPermissions: 0o700]
            )
        } catch {
            throw CommandFailure(
                .failed,
                "cannot create the data folder \(self.configuration.data)",
                next: "set BANDERA__DATA to a folder that this user can write to"
            )
        }
        try CertificateFiles.run {
            if !Files.exist(self.configuration.credentials.authority) {
                let authority = try CertificateAuthority.create(
                    cluster: self.configuration.cluster,
                    validity: try CertificateFiles.validity(days: Self.days)
                )
                try CertificateFiles.store(authority.certificate, "ca", in: self.folder)
            }
            if !Files.exist(self.administrator.certificate) {
                try self.issue(.operator("admin"), as: "operator-admin", hosts: [])
            }
            if !self.exists { try self.issue(.node(1), as: "node-1", hosts: self.hosts) }
            if self.isPublished, self.needsWebCertificate {
                try self.issue(.node(1), as: "web", hosts: self.hosts, days: Self.webDays)
            }
        }
        let files = StandaloneNode.certificateFolder
        let profile = """
            {"endpoints": ["\(self.endpoint)"], "ca": "\(files)/ca.pem",
             "certificate": "\(files)/operator-admin.pem", "key": "\(files)/operator-admin-key.pem"}

            """
        let path = "\(self.configuration.data)/\(Self.profileName)"
        try Data(profile.utf8).write(to: URL(filePath: path), options: .atomic)
    }

    /// Prints a sign-in link and the first commands, as soon as the node leads.
    func greet() async {
        let administrator = self.administrator
        let authority = self.configuration.credentials.authority
        var panel = "run 'bandera panel' for a sign-in link"
        let settings = AdministrationConfiguration(
            endpoints: [Endpoint(self.endpoint)].compactMap(\.self),
            credentials: .certificate(
                authority: authority,
                certificate: administrator.certificate,
                key: administrator.key
            ),
            timeout: .seconds(60)
        )
        if let client = try? AdministrationClient(settings) {
            defer { client.shutdown() }
            // A new node rejects the request until it has elected itself.
            let deadline = ContinuousClock.now + settings.timeout
            while ContinuousClock.now < deadline, !Task.isCancelled {
                do {
                    let link = try await client.call(SignInLinkRequest())
                    panel = link.origin + link.path
                    break
                } catch {
                    try? await Task.sleep(for: .milliseconds(100))
                }
            }
        }
        let reach =
            self.isPublished
            ? "Other machines need \(authority), a token or certificate, and the endpoint "
                + "\(self.configuration.clientAddress)."
            : "To serve other machines, or the host of a container, set BANDERA__HOST to the name they use."
        StandardStreams.output(
            """
            Bandera is running as a single node, with its data in \(self.configuration.data).

            Sign in to the panel (once, within 10 minutes; 'bandera panel' prints a new link):
              \(panel)

            Use the command line on this machine:
              export BANDERA_ENDPOINTS=\(self.endpoint) BANDERA_CA=\(authority)
              export BANDERA_CERTIFICATE=\(administrator.certificate) BANDERA_KEY=\(administrator.key)
              bandera example load
              bandera cluster status

            \(reach)

            """
        )
    }

    /// Whether the certificate for HTTPS is missing, names other hosts, or has used half of its time.
    private var needsWebCertificate: Bool {
        let path = CertificateFiles.paths("web", in: self.folder).certificate
        guard let old = try? CertificateFiles.read(path) else { return true }
        let left = old.validity.notAfterSeconds - SystemClock.now.milliseconds / 1_000
        return left < Int64(Self.webDays / 2) * 86_400
            || !self.hosts.allSatisfy { host in
                old.alternativeNames.contains { $0.hasSuffix(":\(host)") }
            }
    }

    private func issue(
        _ name: PeerIdentity.Name,
        as file: String,
        hosts: [String],
        days: Int = Self.days
    ) throws {
        let issued = try CertificateIssuer(directory: self.folder).authority.issue(
            try PeerIdentity(cluster: self.configuration.cluster, name: name),
            dnsNames: hosts.filter { !CertificatesIssueCommand.isAddress($0) },
            ipAddresses: hosts.filter(CertificatesIssueCommand.isAddress),
            validity: try CertificateFiles.validity(days: days)
        )
        try CertificateFiles.store(issued, file, in: self.folder)
    }
}
