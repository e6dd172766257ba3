import Administration
import BanderaClient
import BanderaCrypto
import BanderaTLS
import Flags
import LocalCluster
import Testing
import TransportTestKit

extension ClusterTests {
    /// What an application hears of credentials that are wrong.
    @Suite
    struct RefusedClientTests {
        @Test func aRefusalIsAnErrorAtOnceAndNamesItsCause() async throws {
            try await ClusterTests.withCluster { cluster, _ in
                let certificates = try #require(cluster.certificates)
                let folder = try ScratchFolder(under: "/tmp")
                defer { folder.remove() }
                let strangers = try ClusterCertificates(cluster: "tests", folder: folder.path)
                let sdk = PeerIdentity.Name.sdk(organization: "acme", environment: "production")
                try strangers.issue(sdk, file: "stranger")
                try certificates.issue(
                    sdk,
                    file: "expired",
                    validity: ClusterCertificates.validity(fromDaysAgo: 9, untilDays: -2)
                )
                let valid = try ClusterTests.sdk(cluster, region: "MX")

                var wrong = valid
                wrong.credentials = strangers.credentials("stranger")
                try await Self.expect(.unauthorized, "unknown CA", of: wrong)
                wrong.credentials = certificates.credentials("expired")
                try await Self.expect(.unauthorized, "expired", of: wrong)
                wrong = valid
                wrong.cluster = "another"
                try await Self.expect(.unauthorized, "another", of: wrong)
                wrong = valid
                wrong.credentials = .token("bnd_wrong", authority: certificates.authorityPath)
                try await Self.expect(.unauthorized, "token", of: wrong)
                wrong = valid
                wrong.environment = "acme/nowhere"
                try await Self.expect(.unauthorized, "may not watch rules", of: wrong)
                wrong.credentials = cluster.access.credentials
                try await Self.expect(.notFound, "acme/nowhere", of: wrong)
            }
        }

        @Test func aTokenThatIsReplacedIsUsed() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let folder = try ScratchFolder(under: "/tmp")
                defer { folder.remove() }
                let path = "\(folder.path)/token"
                try TextFile.write("bnd_old\n", to: path)
                var configuration = try ClusterTests.sdk(cluster, region: "MX")
                let authority = try #require(cluster.certificates).authorityPath
                configuration.credentials = .token("", authority: authority)
                configuration.tokenSource = .file(path)
                let sdk = try BanderaClient(configuration)
                await #expect(throws: BanderaError(.unauthorized, "")) {
                    try await sdk.waitUntilReady(timeout: .seconds(20))
                }
                let secret = "bnd_new"
                let token = AccessToken(
                    id: "shop",
                    organization: "acme",
                    environment: "production",
                    role: .serverSDK,
                    member: "",
                    sha256: SHA256.hex(Array(secret.utf8)),
                    expiresAt: nil,
                    createdAt: Timestamp(milliseconds: 0),
                    createdBy: "",
                    revokedAt: nil,
                    revision: .zero
                )
                _ = try await client.write(.createToken(token))
                try TextFile.write(" \(secret)\r\n", to: path)
                // The client goes on trying; one that waits again hears of the next attempt.
                let freshness = try await Patience.wait(.seconds(20), for: "the new token") {
                    try? await sdk.waitUntilReady()
                }
                #expect(freshness == .live)
                await sdk.shutdown()
            }
        }

        private static func expect(
            _ code: BanderaError.Code,
            _ cause: String,
            of configuration: ClientConfiguration
        ) async throws {
            let log = RecordedLog()
            var configuration = configuration
            configuration.logger = log.logger
            let client = try BanderaClient(configuration)
            let start = ContinuousClock.now
            do {
                try await client.waitUntilReady(timeout: .seconds(30))
                Issue.record("\(cause): the client was accepted")
            } catch {
                #expect(error.code == code && error.message.contains(cause), "\(error)")
            }
            #expect(ContinuousClock.now - start < .seconds(15), "\(cause): it waited in vain")
            await log.has(cause)
            await client.shutdown()
        }
    }
}
