import BanderaClient
import LocalCluster
import Testing
import TransportTestKit

extension ClusterTests {
    /// Nodes that are known by host names.
    @Suite(.enabled(if: PrivateHosts.isPermitted, "only root may give a test its own host names"))
    struct HostNameTests {
        @Test(arguments: [Obstruction.Kind.refuses, .silent])
        func aNameWithTwoAddressesServesNodesAndOperators(
            first kind: Obstruction.Kind
        ) async throws {
            // A machine without IPv6 has no second address that could be silent.
            let hasIPv6 = (try? await Obstruction.open(.refuses, host: "::1")) != nil
            guard kind == .refuses || hasIPv6 else { return }
            let hosts = try PrivateHosts("::1 twin\n127.0.0.1 twin")
            defer { hosts.remove() }
            try await Self.withCluster(hosts) { cluster in
                var obstructions: [Obstruction] = []
                for node in cluster.nodes {
                    try await cluster.kill(node.id)
                    try LogFile.wipe(node.dataFolder)
                    try MovedNodeTests.change(node) { file in
                        file.listen = .init(peer: node.peer.address, client: node.client.address)
                        for index in file.members.indices {
                            file.members[index].peer = Self.twin(file.members[index].peer)
                            file.members[index].client = Self.twin(file.members[index].client)
                        }
                    }
                    guard kind == .silent else { continue }
                    for port in [node.peer.port, node.client.port] {
                        obstructions.append(try await .open(kind, host: "::1", port: port))
                    }
                }
                for node in cluster.nodes { try cluster.start(node.id, mayInitialize: true) }
                try await cluster.waitUntilAllAreHealthy()
                var program = try Program(cluster)
                program.wrapper = hosts.wrapper
                program.variables["BANDERA_ENDPOINTS"] = Self.twin(cluster.nodes[0].client.address)
                try await program.succeed("cluster", "status")
                for obstruction in obstructions { try await obstruction.close() }
            }
        }

        @Test func aNodeThatListensOnItsOwnMachineOnlySaysSo() async throws {
            let hosts = try PrivateHosts("127.0.1.1 alone")
            defer { hosts.remove() }
            try await Self.withCluster(hosts) { cluster in
                let node = try cluster.node(1)
                try await cluster.kill(1)
                try MovedNodeTests.change(node) { file in
                    file.members[0].peer = "alone:\(node.peer.port)"
                }
                try cluster.start(1)
                try await cluster.waitForLog(of: 1, "set \"listen\"")
                #expect(cluster.log(of: 1).contains("127.0.1.1"))
            }
        }

        private static func withCluster(
            _ hosts: PrivateHosts,
            _ body: (LocalCluster) async throws -> Void
        ) async throws {
            var configuration = LocalClusterConfiguration(cluster: "tests")
            for id: UInt64 in 1...3 { configuration.wrappers[id] = hosts.wrapper }
            try await withLocalCluster(configuration, body)
        }

        /// The same port of the host that has two addresses.
        private static func twin(_ address: String) -> String {
            address.replacing("127.0.0.1:", with: "twin:")
        }
    }
}
