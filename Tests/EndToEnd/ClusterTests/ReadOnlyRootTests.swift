import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import LocalCluster
import Testing

extension ClusterTests {
    /// A node in a container can write to its data folder only.
    @Suite(.enabled(if: TemporaryDisk.isPermitted, "only root may mount"))
    struct ReadOnlyRootTests {
        /// Runs a program with the folder `$0` as its only writable one.
        private static let confinement = """
            mount --bind "$0" "$0" && for d in /tmp /var/tmp; do
                mount --rbind $d $d && mount -o remount,bind,ro $d || exit
            done && mount -o remount,bind,ro / && cd / && exec env -u TMPDIR "$@"
            """

        @Test func aNodeRecordsAndStartsAgain() async throws {
            let data = try ScratchFolder(under: "/tmp")
            defer { data.remove() }
            var configuration = LocalClusterConfiguration(cluster: "tests", regions: ["MX"])
            configuration.dataFolders[1] = data.path
            configuration.wrappers[1] = [
                "/usr/bin/unshare", "--mount", "/bin/sh", "-c", Self.confinement, data.path,
            ]
            try await ClusterTests.withCluster(configuration) { cluster, client in
                // Enough for SQLite to need a temporary file.
                let file = "\(data.path)/flags.yaml"
                try TextFile.write(
                    "flags:\n" + (1...300).map { "  - key: f\($0)\n" }.joined(),
                    to: file
                )
                try await Program(cluster).succeed("apply", "--file", file)
                for _ in 0..<2 {
                    _ = try await cluster.terminate(1)
                    try cluster.start(1)
                    try await cluster.waitUntilAllAreHealthy()
                }
                let all = try await client.listFlags(in: ClusterTests.environment)
                #expect(all.flags.count == 300)
            }
        }
    }
}
