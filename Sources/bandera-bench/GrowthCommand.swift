internal import ArgumentParser
internal import BanderaClientProtocol
internal import Flags
internal import LocalCluster

/// How the cost of one push or write changes with the size of a cluster.
struct GrowthCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "growth",
        abstract: "Measures the cost of a push or a write at several sizes.",
        discussion: """
            subscribers: pushes to so many subscribers. flags: 500 clients change so many flags in \
            turn. history: 500 clients write after so many rows of history; 10 million rows need \
            12 GB of disk space.
            """
    )

    enum Dimension: String, ExpressibleByArgument, CaseIterable {
        case subscribers
        case flags
        case history

        var sizes: [Int] {
            switch self {
            case .subscribers: [1_000, 2_000, 5_000, 10_000, 20_000]
            case .flags: [100, 1_000, 5_000, 20_000]
            case .history: [0, 1_000_000, 3_000_000, 10_000_000]
            }
        }

        var range: ClosedRange<Int> {
            switch self {
            case .subscribers: 1...BenchLimits.subscribersMax
            case .flags: 1...FlagsLimits.flagsPerEnvironmentMax
            case .history: 0...BenchLimits.writesMax
            }
        }
    }

    @Argument(help: "What grows.")
    var dimension: Dimension

    @Argument(help: "The sizes to measure; otherwise four or five, up to the largest supported.")
    var sizes: [Int] = []

    @OptionGroup var options: TurnOptions

    private static let clients = 500
    private static let writesPerTurn = 20_000
    private static let deliveriesPerTurn = 60_000

    func validate() throws {
        let range = self.dimension.range
        guard self.sizes.allSatisfy(range.contains) else {
            throw ValidationError("sizes must be from \(range.lowerBound) to \(range.upperBound)")
        }
    }

    func run() async throws {
        let sizes = Set(self.sizes.isEmpty ? self.dimension.sizes : self.sizes).sorted()
        var report = Report()
        report.add("bench", "growth \(self.dimension.rawValue)")
        switch self.dimension {
        case .subscribers:
            for size in sizes { report.add("\(size)", .object(try await self.pushes(to: size))) }
        case .flags:
            for size in sizes {
                try await ClusterOptions.withCluster(of: self.options.binary) { cluster in
                    report.add("\(size)", .object(try await self.writes(cluster, flags: size)))
                }
            }
        case .history:
            try await ClusterOptions.withCluster(of: self.options.binary) { cluster in
                for size in sizes {
                    try await self.fill(cluster, rows: size)
                    report.add("\(size)", .object(try await self.writes(cluster, flags: 0)))
                }
            }
        }
        print(report.json())
    }

    private func pushes(to subscribers: Int) async throws -> Report {
        let options = try PushOptions.parse(["--subscribers", "\(subscribers)"])
        let changes = max(1, Self.deliveriesPerTurn / subscribers)
        return try await ClusterOptions.withCluster(
            of: self.options.binary,
            PushTurns.configuration
        ) {
            let turns = try await PushTurns($0, options, changes: changes)
            try await Turns.alternate([turns], count: self.options.turns)
            return turns.figures.report
        }
    }

    private func writes(_ cluster: LocalCluster, flags: Int) async throws -> Report {
        let plan = WritePlan(clients: Self.clients, sharedFlags: flags)
        let turns = try await WriteTurns(cluster, plan, writesPerTurn: Self.writesPerTurn)
        try await Turns.alternate([turns], count: self.options.turns)
        return turns.figures.report
    }

    /// Writes small values until the cluster has reached the revision `rows`: each write adds one row.
    private func fill(_ cluster: LocalCluster, rows: Int) async throws {
        let applied = await cluster.status(from: 1)?.nodes.map(\.applied).max() ?? 0
        guard rows > applied else { return }
        BenchProcess.progress("writing \(rows) rows of history")
        let plan = WritePlan(clients: 2_000, valueBytes: 16)
        _ = try await WriteTurns(cluster, plan, writesPerTurn: rows - Int(applied))
    }
}
