internal import BanderaValues

/// The clients that a drill has in each region.
package struct DrillLoad: Hashable, Sendable {
    /// Clients that write, and how many writes each begins in a second.
    package var writers = 2
    package var writesPerSecond = 50
    /// Applications: SDK clients that receive every change and evaluate.
    package var clients = 3
    /// Relays, which serve the applications in place of the nodes.
    package var relays = 0
    /// Thin clients that let a node evaluate, and how often each asks in a second.
    package var evaluators = 1
    package var evaluationsPerSecond = 50
    /// Connections that only watch, all at the node that fails first.
    package var watchers = 0
    /// Connections that watch and do not read, at a node that does not fail.
    package var slowWatchers = 0
    /// What is written in large pieces while nodes fail, in MiB.
    package var megabytes = 0
    /// The changes in each change set of a greedy tenant.
    package var changes = 25_000

    package init() {}

    private static let names = [
        "writers", "writes_per_second", "clients", "evaluators", "evaluations_per_second",
        "watchers", "slow_watchers", "megabytes", "relays", "changes",
    ]

    init(_ name: String, of reader: DocumentReader) throws(FlagsError) {
        self.init()
        guard let part = try reader.partIfAny(name, Self.names) else { return }
        func number(
            _ name: String,
            _ standard: Int,
            _ range: ClosedRange<Int>
        ) throws(FlagsError)
            -> Int
        {
            let number = try part.whole(name, default: standard)
            guard range.contains(number) else {
                throw FlagsError(
                    .invalidDocument,
                    "\(name) must be from \(range.lowerBound) to \(range.upperBound)",
                    member: "load/\(name)"
                )
            }
            return number
        }
        self.writers = try number("writers", self.writers, 1...50)
        self.writesPerSecond = try number("writes_per_second", self.writesPerSecond, 1...1_000)
        self.clients = try number("clients", self.clients, 0...100)
        self.relays = try number("relays", self.relays, 0...10)
        self.evaluators = try number("evaluators", self.evaluators, 0...50)
        self.evaluationsPerSecond = try number(
            "evaluations_per_second",
            self.evaluationsPerSecond,
            1...1_000
        )
        self.watchers = try number("watchers", self.watchers, 0...40_000)
        self.slowWatchers = try number("slow_watchers", self.slowWatchers, 0...1_000)
        self.megabytes = try number("megabytes", self.megabytes, 0...4_096)
        self.changes = try number("changes", self.changes, 1...100_000)
    }
}
