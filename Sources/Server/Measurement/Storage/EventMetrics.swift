internal import BanderaClientProtocol
internal import Events
internal import Service

/// The measurements of a node's raw events.
struct EventMetrics: Sendable {
    var bytes: Int64 = 0
    var backlog: Int64 = 0
    var losses: [EventLoss: UInt64] = [:]
    /// Why the file, or the engine, last failed; `nil` if it works.
    var diskProblem: String?
    var engineProblem: String?
    /// The warnings of each part of the background work, with their details.
    var warnings: [EventService.Duty: [EngineWarning: String]] = [:]
    /// The uptime at which the engine last had all settled events of this node.
    var caughtUp: Duration

    func add(to text: inout PrometheusText, hasEngine: Bool, uptime: Duration) {
        text.add(
            "bandera_raw_events_bytes",
            "Approximate size of the raw events on this node.",
            Double(self.bytes)
        )
        text.add(
            "bandera_raw_events_lost_total",
            "Raw events that were not kept, or deleted before their time.",
            by: "cause",
            EventLoss.allCases.map { ($0.rawValue, Double(self.losses[$0] ?? 0)) }
        )
        text.add(
            "bandera_raw_events_file_failing",
            "Whether the file of raw events cannot be used.",
            self.diskProblem == nil ? 0 : 1
        )
        text.add(
            "bandera_raw_events_engine_failing",
            "Whether the last call of the event engine failed.",
            hasEngine ? self.engineProblem == nil ? 0 : 1 : nil
        )
        text.add(
            "bandera_raw_events_backlog",
            "Rows that wait for their delivery to the event engine.",
            hasEngine ? Double(self.backlog) : nil
        )
        let lag = self.backlog == 0 ? 0 : (uptime - self.caughtUp) / .seconds(1)
        text.add(
            "bandera_raw_events_lag_seconds",
            "Time since the event engine last had all events of this node.",
            hasEngine ? lag : nil
        )
    }
}
