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
            Each size takes turns with the smallest one. subscribers: pushes to so many \
            subscribers. flags: 500 clients change so many flags in turn. history: 500 clients \
            write after so many rows of history; 10 million rows need 12 GB of disk space. A turn \
            has \(Self.writesPerTurn) writes, or up to \(Self.deliveriesPerTurn) pushes.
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
    /// Each change is followed by a pause, however few receive it.
    private static let changesPerTurnMax = 60

    func validate() throws {
        let range = self.dimension.range
        guard self.sizes.allSatisfy(range.contains), Set(self.sizes).count != 1 else {
            throw ValidationError(
                "give two or more different sizes from \(range.lowerBound) to \(range.upperBound)"
            )
        }
    }

    func run() async throws {
        let sizes = Set(self.sizes.isEmpty ? self.dimension.sizes : self.sizes).sorted()
        if self.dimension == .subscribers {
            try BenchProcess.requireFiles(connections: sizes[0] + sizes[sizes.count - 1])
        }
        var report = Report()
        report.add("bench", "growth \(self.dimension.rawValue)")
        report.add("smallest", sizes[0])
        try await self.withCluster { smallest in
            if self.dimension == .history {
                // One history grows from size to size, because writing it takes long.
                try await self.withCluster { larger in
                    for size in sizes.dropFirst() {
                        let part = try await self.compare(larger, size, with: smallest, sizes[0])
                        report.add("\(size)", .object(part))
                    }
                }
                return
            }
            for size in sizes.dropFirst() {
                let part = try await self.withCluster {
                    try await self.compare($0, size, with: smallest, sizes[0])
                }
                report.add("\(size)", .object(part))
            }
        }
        print(report.json())
    }

    private func withCluster<Success>(
        _ body: (LocalCluster) async throws -> Success
    ) async throws -> Success {
        try await ClusterOptions.withCluster(of: self.options.binary, PushTurns.configuration, body)
    }

    private func compare(
        _ cluster: LocalCluster,
        _ size: Int,
        with reference: LocalCluster,
        _ smallest: Int
    ) async throws -> Report {
        let own = try await self.contestant(cluster, size)
        let other = try await self.contestant(reference, smallest)
        try await Turns.alternate([own, other], count: self.options.turns)
        var report = own.figures.report
        report.add("cpu_over_smallest", own.figures.costs, over: other.figures.costs)
        report.add("smallest", .object(other.figures.report))
        return report
    }

    private func contestant(_ cluster: LocalCluster, _ size: Int) async throws -> any Contestant {
        if self.dimension == .subscribers { return try await self.pushes(cluster, to: size) }
        return try await self.writes(cluster, size)
    }

    private func pushes(_ cluster: LocalCluster, to subscribers: Int) async throws -> PushTurns {
        // Without acknowledgements: they come by time, so slower rounds would have more of them.
        let options = try PushOptions.parse(["--subscribers=\(subscribers)", "--acknowledge-ms=0"])
        let changes = max(1, min(Self.changesPerTurnMax, Self.deliveriesPerTurn / subscribers))
        return try await PushTurns(cluster, options, changes: changes)
    }

    private func writes(_ cluster: LocalCluster, _ size: Int) async throws -> WriteTurns {
        if self.dimension == .history { try await self.fill(cluster, rows: size) }
        let plan = WritePlan(
            clients: Self.clients,
            sharedFlags: self.dimension == .flags ? size : 0
        )
        return try await WriteTurns(cluster, plan, writesPerTurn: Self.writesPerTurn)
    }

    /// Writes small values until the cluster has reached the revision `rows`: each write adds one row.
    private func fill(_ cluster: LocalCluster, rows: Int) async throws {
        let applied = await cluster.status(from: 1)?.nodes.map(\.applied).max() ?? 0
        guard rows > applied else { return }
        BenchProcess.progress("writing \(rows) rows of history")
        let plan = WritePlan(clients: Self.clients, valueBytes: 16)
        _ = try await WriteTurns(cluster, plan, writesPerTurn: rows - Int(applied))
    }
}
