internal import ArgumentParser
internal import Experiments
internal import FlagStore
internal import Flags

extension BanderaSim {
    /// Analyzes raw data as a node does, for the comparison with other tools in `Tests/EndToEnd/Statistics`.
    struct Analyze: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "Analyze one experiment per line of standard input, and print the results as JSON.",
            discussion: """
                A line is {"plan": PLAN, "units": [[ARM, COUNT, SUM, ...], ...]}. A unit has a count and \
                a sum in thousandths for each event of the plan after "evaluation".
                """,
            shouldDisplay: false
        )

        func run() throws {
            let bounds = JSONReader.Bounds(bytesMax: 1 << 26, valuesMax: 1 << 24)
            while let line = readLine() {
                let input = try DocumentReader(
                    JSONReader.value(line, within: bounds),
                    "an experiment",
                    ["plan", "units"]
                )
                let experiment = Experiment(simulating: try input.item("plan"))
                guard experiment.plan.variations.count > 1 else {
                    throw ValidationError("the plan needs at least two variations")
                }
                var data = PhaseData(experiment.plan)
                for (unit, row) in try input.values("units").enumerated() {
                    data.add(Observations.Row(unit: UInt64(unit), record: try Self.record(row)))
                }
                print(experiment.analyzed(data, now: experiment.startedAt).document.json)
            }
        }

        private static func record(_ row: Value) throws -> UnitRecord {
            let invalid = ValidationError(
                "a unit must be a list of integers: [ARM, COUNT, SUM, ...]"
            )
            guard case .array(let cells) = row, !cells.count.isMultiple(of: 2) else {
                throw invalid
            }
            let numbers = try cells.map { cell in
                guard case .number(let number) = cell, let whole = Int64(exactly: number) else {
                    throw invalid
                }
                return whole
            }
            let totals = stride(from: 1, to: numbers.count, by: 2).map {
                EventTotal(count: UInt64(clamping: numbers[$0]), sum: numbers[$0 + 1])
            }
            return UnitRecord(arms: 1 << numbers[0], totals: [EventTotal(count: 1)] + totals)
        }
    }
}
