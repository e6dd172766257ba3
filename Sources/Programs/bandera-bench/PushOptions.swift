internal import ArgumentParser

/// Who subscribes, and how many changes they receive.
struct PushOptions: ParsableArguments {
    /// The turns into which a comparison divides the changes.
    static let turnCount = 10

    @Option(help: "Subscribers, each with its own connection.")
    var subscribers = 1_000

    @Option(
        help: "Changes, one after the other; a comparison divides them into \(turnCount) turns."
    )
    var changes = 50

    @Option(help: "The least time from one change's last delivery to the next change.")
    var intervalMs = 20

    @Option(help: "How often each subscriber acknowledges what it has; 0 means never.")
    var acknowledgeMs = 1_000

    @Flag(
        help: ArgumentHelp(
            "Every subscriber acknowledges each change at once; 'pushes' ends with an emergency "
                + "rollback, for which the node itself measures the time to the last acknowledgement."
        )
    )
    var acknowledgeEach = false

    @Option(help: "Flags that the environment has beside the one that changes.")
    var flags = 0

    @Flag(help: "Subscribers show a bearer token instead of a certificate (own cluster only).")
    var token = false

    @Option(help: "Which node they subscribe to.")
    var node = Role.leader

    enum Role: String, ExpressibleByArgument, CaseIterable {
        case leader
        case follower
    }

    var changesPerTurn: Int { max(1, self.changes / Self.turnCount) }

    func validate() throws {
        try self.require("--subscribers", self.subscribers, in: 1...BenchLimits.subscribersMax)
        try self.require("--changes", self.changes, in: 1...BenchLimits.changesMax)
        try self.require("--interval-ms", self.intervalMs, in: 0...60_000)
        try self.require("--acknowledge-ms", self.acknowledgeMs, in: 0...60_000)
        try self.require("--flags", self.flags, in: 0...BenchLimits.flagsMax)
    }

    /// The heading of a comparison, with the changes that each turn really has.
    func comparison(_ bench: String) -> Report {
        var report = self.heading(bench)
        report.add("turns", Self.turnCount)
        report.add("changes_per_turn", self.changesPerTurn)
        return report
    }

    /// A report that says only what is measured.
    func heading(_ bench: String, messageBytes: Int? = nil) -> Report {
        var parameters = Report()
        parameters.add("subscribers", self.subscribers)
        parameters.add("changes", self.changes)
        parameters.add("interval_ms", self.intervalMs)
        parameters.add("acknowledge_ms", self.acknowledgeMs)
        parameters.add("acknowledge_each", .bool(self.acknowledgeEach))
        parameters.add("flags", self.flags)
        parameters.add("identity", self.token ? "token" : "certificate")
        parameters.add("node", self.node.rawValue)
        if let messageBytes { parameters.add("message_bytes", messageBytes) }
        var report = Report()
        report.add("bench", bench)
        report.add("parameters", .object(parameters))
        return report
    }
}
