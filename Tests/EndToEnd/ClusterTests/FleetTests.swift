import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import LocalCluster
import Testing

extension ClusterTests {
    /// What applications need when they start.
    @Suite
    struct FleetTests {
        @Test func anSDKWithAFileGetsOnlyTheChangesFromARestartedNode() async throws {
            let single = LocalClusterConfiguration(cluster: "tests", regions: ["MX"])
            try await ClusterTests.withCluster(single) { cluster, client in
                func create(_ key: String, _ value: String) async throws -> Revision {
                    let definition = ClusterTests.definition(key, value: value)
                    return try await client.write(.createFlag(ClusterTests.environment, definition))
                }
                try await Patience.wait(.seconds(30), for: "the newest format level") {
                    (try? await client.status().format) == FormatLevel.newest ? () : nil
                }
                // Large enough to be compressed.
                let long = String(repeating: "long ", count: 2_000)
                let created = try await create("long", long)
                let folder = try ScratchFolder(under: "/tmp")
                defer { folder.remove() }
                var configuration = try ClusterTests.sdk(cluster, region: "MX")
                configuration.lastKnownGoodPath = "\(folder.path)/flags"
                let first = try BanderaClient(configuration)
                try await first.waitForRevision(created)
                #expect(first.text("long") == long)
                await first.shutdown()
                let later = try await create("later", "new")
                try await cluster.kill(1)

                let second = try BanderaClient(configuration)
                let events = second.changes
                try cluster.start(1)
                let news = await events.first { event in
                    switch event {
                    case .changed: true
                    case .replaced(let revision): revision >= later
                    default: false
                    }
                }
                guard case .changed(let change)? = news else {
                    await second.shutdown()
                    Issue.record("\(String(describing: news)) came instead of the change")
                    return
                }
                #expect(change.revision == later)
                #expect(second.text("later") == "new" && second.text("long") == long)
                await second.shutdown()
            }
        }
    }
}
