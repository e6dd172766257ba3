import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import LocalCluster
import Testing

extension ClusterTests {
    /// Nodes whose addresses changed while the cluster was down.
    @Suite
    struct MovedNodeTests {
        enum Edit: Sendable, CaseIterable {
            /// Each configuration file has the new addresses.
            case everyFile
            /// Only a moved node's own file has its new address.
            case ownFiles
        }

        @Test(arguments: Edit.allCases)
        func twoOfThreeNodesMoveAndTheClusterGoesOn(_ edit: Edit) async throws {
            try await ClusterTests.withCluster { cluster, client in
                for node in cluster.nodes { try await cluster.kill(node.id) }
                var moved: [UInt64: String] = [:]
                for id: UInt64 in [1, 2] { moved[id] = "127.0.0.1:\(try LoopbackPorts.one())" }
                for node in cluster.nodes {
                    try Self.change(node) { file in
                        for index in file.members.indices {
                            let id = file.members[index].id
                            guard let address = moved[id], edit == .everyFile || id == node.id
                            else { continue }
                            file.members[index].peer = address
                        }
                    }
                }
                for node in cluster.nodes { try cluster.start(node.id) }
                _ = try await cluster.leader(within: .seconds(30))
                _ = try await client.write(.openSession)
                try await cluster.waitUntilAllAreHealthy()
                try await Patience.wait(.seconds(20), for: "the log to have the new addresses") {
                    () async -> Void? in
                    let nodes = await cluster.status(from: 3)?.nodes ?? []
                    let isKnown = moved.allSatisfy { id, address in
                        nodes.contains { $0.id == id && $0.peerAddress == address }
                    }
                    return isKnown ? () : nil
                }
            }
        }

        @Test func aNameThatCannotBeResolvedIsLoggedOnceAndTheNodeSaysWhereItIs() async throws {
            try await ClusterTests.withCluster { cluster, _ in
                for node in cluster.nodes {
                    try await cluster.kill(node.id)
                    try LogFile.wipe(node.dataFolder)
                    try Self.change(node) { file in
                        guard node.id != 3 else { return }
                        for index in file.members.indices where file.members[index].id == 3 {
                            file.members[index].peer = "no..host:7103"
                        }
                    }
                }
                for node in cluster.nodes { try cluster.start(node.id, mayInitialize: true) }
                try await cluster.waitUntilAllAreHealthy()
                for id: UInt64 in [1, 2] {
                    let lines = cluster.log(of: id).split(separator: "\n")
                        .filter { $0.contains("cannot resolve the host name no..host") }
                    #expect(lines.count == 1, "\(cluster.log(of: id))")
                }
                #expect(cluster.log(of: 3).contains("the cluster has a leader"))
            }
        }

        /// Edits the configuration file of a node that does not run.
        static func change(_ node: LocalNode, _ edit: (inout NodeFile) throws -> Void) throws {
            var file = try NodeFile.read(node.configurationPath)
            try edit(&file)
            try file.write(to: node.configurationPath)
        }
    }
}
