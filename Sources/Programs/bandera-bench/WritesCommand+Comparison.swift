extension WritesCommand {
    static let turnCount = 16

    private var writesPerTurn: Int { self.total / Self.turnCount }

    /// Measures the executable and another one in turns, each with a cluster of its own.
    func compare(with other: String) async throws -> Report {
        try await Program.requireBandera(other)
        let writes = self.writesPerTurn
        return try await ClusterOptions.withCluster(of: self.options.binary) { cluster in
            let own = try await WriteTurns(cluster, self.plan, writesPerTurn: writes)
            return try await ClusterOptions.withCluster(of: other) { cluster in
                let others = try await WriteTurns(cluster, self.plan, writesPerTurn: writes)
                try await Turns.alternate([own, others], count: Self.turnCount)
                return self.report(own, others)
            }
        }
    }

    private func report(_ own: WriteTurns, _ others: WriteTurns) -> Report {
        var report = self.heading
        report.add("turns", Self.turnCount)
        report.add("writes_per_turn", self.writesPerTurn)
        for (name, turns) in [("program", own), ("against", others)] {
            var part = turns.figures.report
            part.add("ledger_bytes_per_write", turns.ledgerBytesPerWrite, digits: 1)
            report.add(name, .object(part))
        }
        var ratios = own.figures.ratios(over: others.figures)
        ratios.add("ledger_bytes_per_write", own.ledgerBytesPerWrite / others.ledgerBytesPerWrite)
        report.add("ratios", .object(ratios))
        return report
    }
}
