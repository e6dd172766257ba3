internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import LocalCluster

/// Raw events that the nodes keep during another measurement.
struct BackgroundEvents: ParsableArguments {
    private static let reportsPerSecond = 10

    @Option(help: "Raw events per second that the environment keeps meanwhile.")
    var events = 0

    func validate() throws { try self.require("--events", self.events, in: 0...100_000) }

    /// Runs `measure` while the events arrive, at all nodes in turn.
    func during<Result>(
        in environment: EnvironmentID,
        of cluster: LocalCluster,
        _ measure: () async throws -> Result
    ) async throws -> Result {
        guard self.events > 0 else { return try await measure() }
        let clients = try cluster.nodes.map { try cluster.access(to: $0.id).client() }
        defer { for client in clients { client.shutdown() } }
        _ = try await clients[0].call(PutEventSettingsRequest(environment: environment, days: 1))
        let sender = Task { [count = self.events / Self.reportsPerSecond] in
            let start = ContinuousClock.now
            for round in 0... {
                let now = Timestamp(milliseconds: BenchProcess.wallMilliseconds())
                var report = UsageReport(environment: environment, start: now)
                report.events = (0..<count).map {
                    RawEvent(
                        "order",
                        EventTotal(count: 1),
                        at: now,
                        of: EvaluationContext(
                            targetingKey: "user-\(round * count + $0)",
                            plan: "FREE"
                        )
                    )
                }
                // A measurement may kill a node.
                _ = try? await clients[round % clients.count].reportUsage(report)
                try await Task.sleep(until: start + .seconds(round + 1) / Self.reportsPerSecond)
            }
        }
        defer { sender.cancel() }
        return try await measure()
    }
}
