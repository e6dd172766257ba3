import Administration
import BanderaClient
import BanderaTLS
import Certificates
import Flags
import LocalCluster
import Testing

extension ClusterTests {
    /// Who vouches for nodes and clients.
    @Suite
    struct AuthorityTests {
        @Test func anIssuingIntermediateIsEnoughForNodesOperatorsAndApplications() async throws {
            try await ClusterTests.withCluster { cluster, _ in
                let certificates = try #require(cluster.certificates)
                for node in cluster.nodes { try await cluster.kill(node.id) }
                let validity = ClusterCertificates.validity()
                let issuing = try certificates.authority.createSubordinate(validity: validity)
                try TextFile.write(
                    issuing.certificate.certificatePEM,
                    to: certificates.authorityPath
                )
                let environment = ClusterTests.environment
                let sdk = PeerIdentity.Name.sdk(
                    organization: environment.organization,
                    environment: environment.environment
                )
                let members: [(String, PeerIdentity.Name)] =
                    [("operator", .operator("operator")), ("sdk", sdk)]
                    + cluster.nodes.map { ("node-\($0.id)", .node($0.id)) }
                for (name, member) in members {
                    let identity = try PeerIdentity(cluster: certificates.cluster, name: member)
                    try issuing.issue(identity, validity: validity).write(
                        certificatePath: certificates.certificatePath(name),
                        keyPath: certificates.keyPath(name)
                    )
                }
                for node in cluster.nodes { try cluster.start(node.id) }
                let program = try Program(cluster)
                try await program.succeed("flag", "create", "crm")
                let client = try BanderaClient(
                    ClientConfiguration(
                        endpoints: cluster.nodes.map(\.client),
                        environment: environment,
                        credentials: certificates.credentials("sdk")
                    )
                )
                #expect(try await client.waitUntilReady() == .live)
                await client.shutdown()
            }
        }

        @Test func aNodeOfAnotherAuthorityIsLoggedOnceWithTheCause() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let certificates = try #require(cluster.certificates)
                try await cluster.kill(3)
                let validity = ClusterCertificates.validity()
                let stranger = try CertificateAuthority.create(
                    cluster: certificates.cluster,
                    validity: validity
                )
                let identity = try PeerIdentity(cluster: certificates.cluster, name: .node(3))
                try stranger.issue(identity, validity: validity).write(
                    certificatePath: certificates.certificatePath("node-3"),
                    keyPath: certificates.keyPath("node-3")
                )
                try cluster.start(3)
                let cause = "was issued by an unknown CA"
                for id: UInt64 in [1, 2] {
                    try await cluster.waitForLog(
                        of: id,
                        "a connection to the peer port was refused"
                    )
                    try await cluster.waitForLog(of: id, "peer cannot be reached")
                }
                for _ in 0..<50 { _ = try await client.write(.openSession) }
                for id: UInt64 in [1, 2] {
                    let lines = cluster.log(of: id).split(separator: "\n")
                    // Once as the one who dialled, once as the one who was dialled.
                    #expect((1...2).contains(lines.count { $0.contains(cause) }))
                }
                cluster.forget(3)
            }
        }
    }
}
