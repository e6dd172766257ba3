internal import Flags
internal import FoundationEssentials
internal import Synchronization
package import TimeZones

/// The time zones of this machine, each read once.
package enum SystemTimeZones {
    private static let known = Mutex<[String: TimeZoneRules]>([:])

    /// The current name for each older one, from the lines `L TARGET NAME` of the database.
    ///
    /// Browsers report names such as `Asia/Calcutta`, whose files Debian 13 moved to `tzdata-legacy`.
    private static let links: [String: String] = {
        var links: [String: String] = [:]
        for line in (SystemTimeZones.file("tzdata.zi") ?? []).split(separator: UInt8(ascii: "\n"))
        where line.starts(with: "L ".utf8) {
            let words = String(decoding: line, as: UTF8.self).split(separator: " ")
            if words.count == 3 { links[String(words[2])] = String(words[1]) }
        }
        return links
    }()

    /// The zone with an IANA name; `nil` if there is none.
    package static func named(_ name: String) -> TimeZoneRules? {
        if let zone = self.known.withLock({ $0[name] }) { return zone }
        guard !name.isEmpty, Organization.isTimeZone(name),
            let bytes = self.file(name) ?? self.links[name].flatMap(self.file),
            let zone = TimeZoneRules(name: name, tzif: bytes)
        else { return nil }
        self.known.withLock { $0[name] = zone }
        return zone
    }

    private static func file(_ name: String) -> [UInt8]? {
        let url = URL(filePath: "\(TimeZoneRules.systemFolder)/\(name)")
        return (try? Data(contentsOf: url)).map { Array($0) }
    }
}
