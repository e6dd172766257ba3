internal import ArgumentParser

/// Who subscribes, and how many changes they receive.
struct PushOptions: ParsableArguments {
    /// The turns into which a comparison divides the changes.
    static let turnCount = 10

    @Option(help: "Subscribers, each with its own connection.")
    var subscribers = 1_000

    @Option(help: "Changes, one after the other.")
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
        guard (1...BenchLimits.subscribersMax).contains(self.subscribers) else {
            throw ValidationError("--subscribers must be from 1 to \(BenchLimits.subscribersMax)")
        }
        guard (1...BenchLimits.changesMax).contains(self.changes) else {
            throw ValidationError("--changes must be from 1 to \(BenchLimits.changesMax)")
        }
        guard (0...60_000).contains(self.intervalMs), (0...60_000).contains(self.acknowledgeMs)
        else { throw ValidationError("--interval-ms and --acknowledge-ms are at most 60000") }
        guard (0...BenchLimits.flagsMax).contains(self.flags) else {
            throw ValidationError("--flags must be from 0 to \(BenchLimits.flagsMax)")
        }
    }

    /// A report that says only what is measured.
    func heading(_ bench: String, messageBytes: Int? = nil) -> Report {
        var parameters = Report()
        parameters.add("subscribers", self.subscribers)
        parameters.add("changes", self.changes)
        parameters.add("interval_ms", self.intervalMs)
        parameters.add("acknowledge_ms", self.acknowledgeMs)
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
