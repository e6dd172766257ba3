internal import Flags
internal import FoundationEssentials
internal import Synchronization
internal import TimeZones

/// The time zones of this machine, each read once.
enum SystemTimeZones {
    private static let known = Mutex<[String: TimeZoneRules]>([:])

    /// The zone with an IANA name; `nil` if there is none.
    static func named(_ name: String) -> TimeZoneRules? {
        if let zone = self.known.withLock({ $0[name] }) { return zone }
        guard !name.isEmpty, Organization.isTimeZone(name),
            let file = try? Data(
                contentsOf: URL(filePath: "\(TimeZoneRules.systemFolder)/\(name)")
            ),
            let zone = TimeZoneRules(name: name, tzif: Array(file))
        else { return nil }
        self.known.withLock { $0[name] = zone }
        return zone
    }
}
