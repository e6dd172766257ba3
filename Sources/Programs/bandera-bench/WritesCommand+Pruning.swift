internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import LocalCluster

extension WritesCommand {
    /// Prunes the whole history while one client writes, and measures the leader's disk.
    func measurePruning(
        _ cluster: LocalCluster,
        _ environment: EnvironmentID,
        leader: UInt64
    ) async throws -> Report {
        BenchProcess.progress("pruning")
        let (client, organization) = (try cluster.client(of: leader), environment.organization)
        let old = try await client.call(
            OldRowsRequest(organization: organization, before: Timestamp(milliseconds: .max))
        )
        let before = try await client.call(DiskUseRequest())
        let other = try cluster.access.client(timeout: .seconds(20))
        defer { other.shutdown() }
        let writer = Task {
            var slowest = Duration.zero
            repeat {
                let start = ContinuousClock.now
                do {
                    _ = try await other.write(.putSegment(environment, SegmentDefinition(key: "s")))
                } catch  where Task.isCancelled {}
                slowest = max(slowest, .now - start)
                try? await Task.sleep(for: .milliseconds(5))
            } while !Task.isCancelled
            return slowest
        }
        defer { writer.cancel() }
        let start = ContinuousClock.now
        try await client.pruneHistory(of: organization, through: old.through, reason: "")
        var report = Report()
        report.add("seconds", (ContinuousClock.now - start) / .seconds(1))
        writer.cancel()
        report.add("write_max_ms", try await writer.value / .milliseconds(1))
        report.add("rows", Int(clamping: old.historyRows))
        for (name, disk) in [
            ("before", before), ("after", try await client.call(DiskUseRequest())),
        ] {
            report.add("log_bytes_\(name)", Int(clamping: disk.logBytes))
            report.add("records_bytes_\(name)", Int(clamping: disk.recordsBytes))
        }
        return report
    }
}
