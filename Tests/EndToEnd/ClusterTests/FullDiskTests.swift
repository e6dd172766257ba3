import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import LocalCluster
import SizeTestKit
import Testing

extension ClusterTests {
    /// A disk without room is reported and survived.
    @Suite
    struct FullDiskTests {
        @Test(.enabled(if: TemporaryDisk.isPermitted, "only root may mount a small disk"))
        func aFullDiskIsReportedAndNothingIsLostWhenThereIsRoomAgain() async throws {
            try await TemporaryDisk.with(mebibytes: 96) { disk in
                var configuration = LocalClusterConfiguration(cluster: "tests")
                configuration.dataFolders[1] = "\(disk.path)/data"
                try await ClusterTests.withCluster(configuration) { cluster, client in
                    try await Self.makeFollower(1, of: cluster, client)
                    try disk.fill()
                    let writes = try await Self.write(until: cluster, reports: "full")
                    try await cluster.kill(1)
                    try disk.fill()
                    try cluster.start(1)
                    _ = try await Patience.wait(.seconds(20), for: "node 1 to wait for room") {
                        cluster.log(of: 1).contains("waits for room") ? true : nil
                    }
                    try disk.free()
                    try await ClusterTests.expectAll(writes, on: cluster)
                }
            }
        }

        @Test(
            .enabled(if: TemporaryDisk.isPermitted, "only root may mount a small disk"),
            .fullSize
        )
        func clientsOfANodeWhoseDiskIsFullGoToAnotherAndSeeTheRollback() async throws {
            try await TemporaryDisk.with(mebibytes: 96) { disk in
                var configuration = LocalClusterConfiguration(cluster: "tests")
                configuration.dataFolders[1] = "\(disk.path)/data"
                try await ClusterTests.withCluster(configuration) { cluster, client in
                    try await Self.makeFollower(1, of: cluster, client)
                    let burning = ClusterTests.definition("burning")
                    let created = try await client.write(
                        .createFlag(ClusterTests.environment, burning)
                    )
                    let sdk = try BehindTests.sdk(cluster, at: 1)
                    try await sdk.waitForRevision(created)
                    try disk.fill()
                    // The record store runs out of room first, which clients do not notice.
                    _ = try await Self.write(until: cluster, reports: "store=log")
                    let other = try cluster.access(to: 2).client(timeout: .seconds(20))
                    defer { other.shutdown() }
                    let rollback = try await other.write(
                        .emergencyRollback(ClusterTests.environment, burning.key)
                    )
                    try await sdk.waitForRevision(rollback, timeout: .seconds(20))
                    let nodes = try await other.status().nodes
                    let full = try #require(nodes.first { $0.id == 1 })
                    #expect(full.health == .lagging && full.condition == .diskFull)
                    await sdk.shutdown()
                }
            }
        }

        /// More than twice what is reserved ahead.
        private static let largeWritesMax = 1_500

        /// Makes sure that the node with the small disk does not lead: the others are to go on.
        private static func makeFollower(
            _ id: UInt64,
            of cluster: LocalCluster,
            _ client: AdministrationClient
        ) async throws {
            guard try await cluster.leader(within: .seconds(10)) == id else { return }
            try cluster.pause(id)
            _ = try await cluster.leader(within: .seconds(10))
            try cluster.resume(id)
            _ = try await Patience.wait(.seconds(10), for: "node \(id) to follow") {
                await cluster.status(from: id)?.leader.flatMap { $0 == id ? nil : $0 }
            }
        }

        /// Writes until the node says that its disk is full; gives what was acknowledged.
        private static func write(
            until cluster: LocalCluster,
            reports words: String
        ) async throws -> [FlagKey: Revision] {
            let log = try cluster.node(1).logPath
            let client = try cluster.access.client(timeout: .seconds(20))
            defer { client.shutdown() }
            let large = ClusterTests.definition(
                "large",
                value: String(repeating: "x", count: 60_000)
            )
            _ = try await client.write(.createFlag(ClusterTests.environment, large))
            return try await BackgroundWriters.run(2, on: cluster) { writers in
                try await writers.acknowledged(more: 50)
                // The log's space is reserved ahead, so that it takes some writes to need more.
                for number in 0..<Self.largeWritesMax {
                    if try TextFile.read(log).contains(words) {
                        return try await writers.acknowledged(more: 50)
                    }
                    var patch = FlagPatch()
                    patch.variations = large.variations
                    patch.description = "\(number)"
                    _ = try await client.write(
                        .updateFlag(ClusterTests.environment, large.key, patch)
                    )
                }
                Issue.record("node 1 reported no full disk: \(cluster.logTails())")
            }
        }
    }
}
