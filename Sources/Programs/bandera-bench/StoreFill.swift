internal import BanderaClient
internal import Flags
internal import LocalCluster
internal import NIOCore

/// Fills the record store of a cluster with large values.
struct StoreFill {
    private static let fillClients = 16
    private static let fillValueBytes = 60_000
    private static let fillWritesPerLook = 256
    private static let tailBytes: UInt64 = 16 << 20

    var seconds = 0.0
    var writes = 0
    var ledgerBytes: UInt64 = 0
    var logBytes: UInt64 = 0

    /// A cluster that keeps little of its log, so that a new node needs a snapshot.
    static var configuration: LocalClusterConfiguration {
        var configuration = LocalClusterConfiguration(cluster: "bench")
        configuration.tuning.compaction = [
            "tail_entries": 1_000, "tail_bytes": Self.tailBytes, "step_entries": 1_000,
            "step_bytes": Self.tailBytes,
        ]
        return configuration
    }

    /// Writes until the leader's record store is large enough, or time is over.
    static func run(
        _ cluster: LocalCluster,
        _ environment: EnvironmentID,
        megabytes: Int,
        on eventLoop: any EventLoop
    ) async throws -> StoreFill {
        let leader = try await cluster.leader(within: LocalClusterLimits.electionTimeout)
        let folder = try cluster.node(leader).dataFolder
        let load = try await WritePlan(clients: Self.fillClients, valueBytes: Self.fillValueBytes)
            .load(cluster, environment, on: eventLoop)
        defer { load.close() }
        let goal = UInt64(megabytes) << 20
        let start = BenchProcess.nanoseconds()
        var fill = StoreFill()
        while fill.ledgerBytes < goal, fill.seconds < Double(BenchLimits.fillSecondsMax) {
            _ = try await load.run(writes: Self.fillWritesPerLook)
            fill.writes += Self.fillWritesPerLook
            fill.seconds = Double(BenchProcess.nanoseconds() - start) / 1e9
            fill.ledgerBytes = FolderSize.ledger(in: folder)
            BenchProcess.progress("filled \(fill.ledgerBytes >> 20) of \(megabytes) MiB")
        }
        BenchProcess.progress("waiting until the log is compacted")
        try await Patience.wait(.seconds(60), for: "the log to be compacted") {
            FolderSize.log(in: folder) < 8 * Self.tailBytes ? () : nil
        }
        fill.ledgerBytes = FolderSize.ledger(in: folder)
        fill.logBytes = FolderSize.log(in: folder)
        return fill
    }
}
