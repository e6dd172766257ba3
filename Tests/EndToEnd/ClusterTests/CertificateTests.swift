import Administration
import BanderaClient
import BanderaClientProtocol
import BanderaCrypto
import BanderaTLS
import Certificates
import Flags
import Glibc
import LocalCluster
import Testing

extension ClusterTests {
    /// Certificates that are revoked, renewed and run out while everything goes on.
    @Suite
    struct CertificateTests {
        /// The program with the certificate called `name`.
        private static func program(_ cluster: LocalCluster, as name: String) throws -> Program {
            let certificates = try #require(cluster.certificates)
            var program = try Program(cluster)
            program.variables["BANDERA_CERTIFICATE"] = certificates.certificatePath(name)
            program.variables["BANDERA_KEY"] = certificates.keyPath(name)
            return program
        }

        /// Waits for the next second: what is issued in the second of a revocation is taken for new.
        private static func nextSecond() async throws {
            let now = time(nil)
            try await Patience.wait(.seconds(5), for: "the next second") {
                time(nil) > now ? () : nil
            }
        }

        @Test func aRevokedOperatorIsCutOffAndToldWhyUntilThereIsANewCertificate() async throws {
            try await ClusterTests.withCluster { cluster, _ in
                let certificates = try #require(cluster.certificates)
                try certificates.issue(.operator("ana"), file: "ana")
                let (admin, ana) = (try Program(cluster), try Self.program(cluster, as: "ana"))
                try await admin.succeed("flag", "create", "crm")
                var access = cluster.access
                access.credentials = certificates.credentials("ana")
                let client = try access.client()
                defer { client.shutdown() }
                var events = try await client.watch(
                    WatchRequest(environment: ClusterTests.environment)
                ).makeAsyncIterator()
                let watch = Task { try await ana.outcome(["flag", "watch"]) }
                try await Self.nextSecond()
                try await admin.succeed(
                    ["certificates", "revoke", "operator", "ana", "--reason", "laptop stolen"]
                )
                let error = await #expect(throws: BanderaError.self) {
                    while try await events.next() != nil {}
                }
                #expect(error?.code == .unauthorized, "\(String(describing: error))")
                let ended = try await watch.value
                #expect(ended.code == 4, "\(ended.error)")
                #expect(ended.error.contains("was revoked"))
                let refused = try await ana.outcome(["flag", "list"])
                #expect(refused.code == 4 && refused.error.contains("the certificate was revoked"))
                #expect(
                    try await admin.succeed("certificates", "revoked").contains("operator/ana")
                )
                let history = try await admin.succeed("history", "export", "--platform")
                #expect(history.contains("laptop stolen"))
                try certificates.issue(.operator("ana"), file: "ana")
                try await ana.succeed("flag", "list")
            }
        }

        @Test func nobodyRevokesTheirOwnCertificateByMistake() async throws {
            try await ClusterTests.withCluster { cluster, _ in
                let certificates = try #require(cluster.certificates)
                let program = try Program(cluster)
                let own = certificates.certificatePath("operator")
                for words in [["operator", "operator"], [own]] {
                    let outcome = try await program.outcome(["certificates", "revoke"] + words)
                    #expect(
                        outcome.code == 1 && outcome.error.contains("--own"),
                        "\(outcome.error)"
                    )
                }
                try await program.succeed("certificates", "revoke", own, "--own")
                try await Patience.wait(.seconds(10), for: "the revocation to take effect") {
                    let outcome = try? await program.outcome(["flag", "list"])
                    return outcome?.code == 4 ? () : nil
                }
            }
        }

        @Test func aRevokedNodeSaysSoAndReturnsWithoutARestart() async throws {
            try await ClusterTests.withCluster { cluster, _ in
                let certificates = try #require(cluster.certificates)
                let program = try Program(cluster)
                try await cluster.waitUntilAllAreHealthy()
                let process = try cluster.process(3).pid
                try await Self.nextSecond()
                let revoked = try await program.outcome(["certificates", "revoke", "node", "3"])
                #expect(revoked.code == 0 && revoked.error.contains("node 3"), "\(revoked.error)")
                try await cluster.waitForLog(of: 3, "the certificate of this node was revoked")
                try await Patience.wait(.seconds(20), for: "node 3 to be cut off") {
                    let node = await cluster.status(from: 1)?.nodes.last
                    return node?.health == .unreachable ? () : nil
                }
                // With one of three cut off, another one may not be, however it is named.
                try await program.expect(1, "certificates", "revoke", "node", "2")
                let used = certificates.certificatePath("node-2")
                try await program.expect(1, "certificates", "revoke", used)
                try certificates.issue(.node(3), file: "node-3")
                try await cluster.waitForLog(of: 3, "certificate renewed")
                try await cluster.waitUntilAllAreHealthy()
                #expect(try cluster.process(3).pid == process)
            }
        }

        @Test func anSDKAndItsNodesGoOnWithRenewedCertificates() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let certificates = try #require(cluster.certificates)
                let environment = ClusterTests.environment
                let name = PeerIdentity.Name.sdk(
                    organization: environment.organization,
                    environment: environment.environment
                )
                let now = Int64(time(nil))
                let short = CertificateValidity(
                    notBeforeSeconds: now - 60,
                    notAfterSeconds: now + 4
                )
                try certificates.issue(name, file: "sdk", validity: short)
                let sdk = try BanderaClient(try ClusterTests.sdk(cluster, region: "MX"))
                #expect(try await sdk.waitUntilReady() == .live)
                let changes = sdk.changes.makeAsyncIterator()
                try certificates.issue(name, file: "sdk")
                try await Self.reconnected(changes)
                let revision = try await client.write(
                    .createFlag(environment, ClusterTests.definition("later"))
                )
                try await sdk.waitForRevision(revision)
                await sdk.shutdown()
            }
        }

        @Test func anSDKHearsThatItsCredentialsEndOrWereRevoked() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let environment = ClusterTests.environment
                let place = "sdk/\(environment.organization)/\(environment.environment)"
                let secret = "bandera_server_sdk_of_a_test"
                let end = Timestamp(milliseconds: Int64(time(nil)) * 1_000 + 5 * 86_400_000)
                let token = AccessToken(
                    id: "server",
                    organization: environment.organization,
                    environment: environment.environment,
                    role: .serverSDK,
                    sha256: SHA256.hex(Array(secret.utf8)),
                    expiresAt: end
                )
                _ = try await client.write(.createToken(token))
                var configuration = try ClusterTests.sdk(cluster, region: "MX")
                let certificate = try BanderaClient(configuration)
                let revoked = certificate.changes.makeAsyncIterator()
                #expect(try await certificate.waitUntilReady() == .live)
                let authority = try #require(cluster.certificates).authorityPath
                configuration.credentials = .token(secret, authority: authority)
                let tokenClient = try BanderaClient(configuration)
                let notice = try await Self.failure(tokenClient.changes.makeAsyncIterator())
                #expect(notice.code == .expiring && notice.message.contains(end.rfc3339))
                try await Self.nextSecond()
                _ = try await client.write(.cluster(.revoke(.holder(place))))
                let refusal = try await Self.failure(revoked)
                #expect(refusal.code == .unauthorized && refusal.message.contains("was revoked"))
                #expect(certificate.isReady)
                await certificate.shutdown()
                await tokenClient.shutdown()
            }
        }

        /// The first error that a client tells.
        private static func failure(
            _ changes: FlagEvents.AsyncIterator
        ) async throws -> BanderaError {
            var changes = changes
            while let event = await changes.next() {
                if case .failed(let error) = event { return error }
            }
            throw BanderaError(.shutDown, "the client ended without an error")
        }

        private static func reconnected(_ changes: FlagEvents.AsyncIterator) async throws {
            var changes = changes
            var isDisconnected = false
            while let event = await changes.next() {
                if event == .disconnected { isDisconnected = true }
                if case .connected = event, isDisconnected { return }
            }
            Issue.record("the client ended")
        }

        @Test func aConnectionEndsWhenItsAuthorityIsNoLongerTrusted() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let certificates = try #require(cluster.certificates)
                let path = certificates.authorityPath
                let validity = ClusterCertificates.validity()
                let next = try CertificateAuthority.create(
                    cluster: certificates.cluster,
                    validity: validity
                )
                let old = try TextFile.read(path)
                let new = next.certificate.certificatePEM
                var events = try await client.watch(
                    WatchRequest(environment: ClusterTests.environment)
                ).makeAsyncIterator()
                try TextFile.write(old + new, to: path)
                let members: [(String, PeerIdentity.Name)] =
                    [("operator", .operator("operator"))]
                    + cluster.nodes.map { ("node-\($0.id)", .node($0.id)) }
                for (name, member) in members {
                    let identity = try PeerIdentity(cluster: certificates.cluster, name: member)
                    try next.issue(identity, validity: validity).write(
                        certificatePath: certificates.certificatePath(name),
                        keyPath: certificates.keyPath(name)
                    )
                }
                for node in cluster.nodes {
                    try await cluster.waitForLog(of: node.id, "certificate renewed")
                }
                try TextFile.write(new, to: path)
                let error = await #expect(throws: BanderaError.self) {
                    while try await events.next() != nil {}
                }
                #expect(error?.message.contains("no longer trusted") == true)
                // All of it without a restart.
                _ = try await client.write(.openSession)
                try await cluster.waitUntilAllAreHealthy()
            }
        }

        @Test func aNodeKeepsItsCertificateUntilTheNewPairIsComplete() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let certificates = try #require(cluster.certificates)
                try certificates.issue(.node(1), file: "next")
                let (own, next) = ("node-1", "next")
                #expect(
                    rename(certificates.certificatePath(next), certificates.certificatePath(own))
                        == 0
                )
                try await cluster.waitForLog(of: 1, "the node keeps the old certificate")
                _ = try await cluster.access(to: 1).client().status()
                #expect(rename(certificates.keyPath(next), certificates.keyPath(own)) == 0)
                try await cluster.waitForLog(of: 1, "certificate renewed")
                let lines = cluster.log(of: 1).split(separator: "\n")
                #expect(lines.count { $0.contains("the node keeps the old certificate") } == 1)
            }
        }

        @Test func onlyTheOwnerReadsWhatANodeWrites() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let certificates = try #require(cluster.certificates)
                let folder = try cluster.node(1).dataFolder
                let old = ["disk", "starts", "ledger.sqlite"].map { "\(folder)/\($0)" }
                try await cluster.kill(1)
                for path in old { #expect(chmod(path, 0o644) == 0) }
                #expect(chmod(certificates.keyPath("node-1"), 0o644) == 0)
                try cluster.start(1)
                let revision = try await client.write(.openSession)
                try await cluster.caughtUp(1, to: revision)
                let files = try Self.files(in: folder) + Self.files(in: "\(folder)/log")
                #expect(Set(old).isSubset(of: files) && files.count > old.count + 2)
                for path in files { #expect(Self.mode(path) & 0o077 == 0, "\(path)") }
                try await cluster.waitForLog(of: 1, "can read the private key of this node")
            }
        }

        private static func mode(_ path: String) -> UInt32 {
            var status = stat()
            return stat(path, &status) == 0 ? status.st_mode : .max
        }

        private static func files(in folder: String) throws -> [String] {
            let stream = try #require(opendir(folder))
            defer { closedir(stream) }
            var files: [String] = []
            while let item = readdir(stream) {
                let name = withUnsafePointer(to: &item.pointee.d_name) {
                    $0.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
                }
                let path = "\(folder)/\(name)"
                if Self.mode(path) & S_IFMT == S_IFREG { files.append(path) }
            }
            return files
        }

        @Test func theProgramWarnsOfSecretsThatOthersReadOrThatNeverEnd() async throws {
            try await ClusterTests.withCluster { cluster, _ in
                let folder = try ScratchFolder(under: "/tmp")
                defer { folder.remove() }
                var program = try Program(cluster)
                let create = ["token", "create", "panel", "--role", "viewer"]
                let both = try await program.outcome(create + ["--expires", "90d", "--no-expiry"])
                #expect(both.code == 2)
                let endless = try await program.outcome(create)
                #expect(endless.code == 0)
                #expect(
                    endless.error.contains("--expires") && endless.error.contains("--no-expiry")
                )
                let meant = try await program.outcome(
                    ["token", "create", "web", "--role", "viewer", "--no-expiry"]
                )
                #expect(meant.code == 0 && meant.error.isEmpty)
                let secret = try #require(
                    meant.output.split(separator: "\"").first { $0.hasPrefix("bandera_viewer_") }
                )
                for path in ["/bandera", "/bandera/profiles"] {
                    #expect(mkdir(folder.path + path, 0o755) == 0)
                }
                let profile = "\(folder.path)/bandera/profiles/default.json"
                try TextFile.write("{\"token\": \"\(secret)\"}", to: profile)
                program.variables["XDG_CONFIG_HOME"] = folder.path
                program.variables["BANDERA_CERTIFICATE"] = nil
                program.variables["BANDERA_KEY"] = nil
                #expect(chmod(profile, 0o604) == 0)
                let exposed = try await program.outcome(["whoami"])
                #expect(exposed.code == 0 && exposed.error.contains("chmod 600 \(profile)"))
                #expect(exposed.error.split(separator: "\n").count == 1)
                #expect(chmod(profile, 0o600) == 0)
                let safe = try await program.outcome(["whoami"])
                #expect(safe.error.isEmpty && safe.output == exposed.output)
            }
        }
    }
}
