/// The organization that a drill writes to, whose id is the id of the drill.
///
/// It is replicated and exists for as long as the drill runs, so every node knows of the drill, also after
/// a restart.
package enum DrillOrganization {
    /// Followed by the start of the drill in base 36, a hyphen and a random number.
    package static let prefix = "drill-"
    /// A drill that was killed leaves its organization behind, and must not mute alerts for ever.
    package static let runningMillisecondsMax: Int64 = 900_000

    /// The start of the drill in milliseconds since 1970; `nil` for the id of another organization.
    package static func start(of id: String) -> Int64? {
        guard id.hasPrefix(self.prefix) else { return nil }
        return Int64(id.dropFirst(self.prefix.count).prefix { $0 != "-" }, radix: 36)
    }

    /// Whether an organization that exists at `time` belongs to a drill that still counts as running.
    package static func isRunning(_ id: String, at time: Timestamp) -> Bool {
        guard let start = self.start(of: id) else { return false }
        // The clock of a node can be a little behind the one that started the drill.
        return start.distance(to: max(0, time.milliseconds)).magnitude < self.runningMillisecondsMax
    }
}
