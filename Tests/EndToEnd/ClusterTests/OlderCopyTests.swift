import Administration
import BanderaClient
import Flags
import FoundationEssentials
import LocalCluster
import Testing

extension ClusterTests {
    /// A data folder that goes back in time, as after a snapshot of a machine was restored.
    @Suite
    struct OlderCopyTests {
        @Test("A node on an older copy of its folder is refused, and no write is lost")
        func anOlderCopyOfAFolderIsRefused() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let leader = try await cluster.leader(within: .seconds(10))
                let others = cluster.nodes.map(\.id).filter { $0 != leader }
                let (victim, absent) = (others[0], others[1])
                let folder = URL(filePath: try cluster.node(victim).dataFolder)
                let copy = folder.deletingLastPathComponent().appending(path: "copy")
                try await cluster.kill(victim)
                try FileManager.default.copyItem(at: folder, to: copy)
                try cluster.start(victim)
                try await cluster.waitUntilAllAreHealthy()

                // Only the leader and the victim have what is written now.
                try await cluster.kill(absent)
                var writes: [FlagKey: Revision] = [:]
                for number in 1...50 {
                    let flag = ClusterTests.definition("flag-\(number)")
                    writes[flag.key] = try await client.write(
                        .createFlag(ClusterTests.environment, flag)
                    )
                }
                try await cluster.kill(victim)
                try FileManager.default.removeItem(at: folder)
                try FileManager.default.moveItem(at: copy, to: folder)
                try cluster.start(victim)
                #expect(try await cluster.process(victim).exit(within: .seconds(20)) == .exited(1))
                let log = cluster.log(of: victim)
                #expect(log.contains("older copy"), "\(log)")
                #expect(log.contains("bandera cluster replace \(victim)"))

                cluster.forget(victim)
                try cluster.start(absent)
                _ = try await client.write(.openSession)
                try await ClusterTests.expectAll(writes, on: cluster)
            }
        }
    }
}
