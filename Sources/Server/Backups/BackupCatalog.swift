package import BanderaValues

/// The scheduled backups of one cluster in a destination.
///
/// Their names are the schedule's only state, so it survives restarts and changes of the leader.
package struct BackupCatalog {
    private static let suffix = ".backup"
    /// A name further in the future comes from a wrong clock.
    ///
    /// It must not postpone backups.
    static let skewMillisecondsMax: Int64 = 60_000

    /// Oldest first.
    private let entries: [(time: Timestamp, name: String)]

    /// Ignores every name that the schedule of this cluster cannot have written until `now`.
    package init(names: [String], cluster: String, now: Timestamp) {
        let latest = now.advanced(by: Self.skewMillisecondsMax)
        self.entries = names.sorted().compactMap { name in
            Self.time(of: name, cluster: cluster).flatMap { $0 <= latest ? ($0, name) : nil }
        }
    }

    /// The time of the newest backup.
    package var newest: Timestamp? { self.entries.last?.time }

    /// The names of all but the newest `count` backups of the running cluster.
    ///
    /// Those from before a restore or a recovery stay, and those of a lost cluster with the same name:
    /// they can be all that is left of some changes. A revision that falls shows where a cluster began,
    /// so its first backup stays too.
    ///
    /// - Parameter revisions: those that the running cluster has had.
    package func expired(keeping count: Int, of revisions: ClosedRange<UInt64>) -> [String] {
        let names = self.entries.compactMap { BackupName($0.name) }
        guard names.last?.revision ?? 0 <= revisions.upperBound else { return [] }
        let first = names.indices.dropFirst().last { names[$0].revision < names[$0 - 1].revision }
        let later = names.dropFirst(first.map { $0 + 1 } ?? 0)
        return later.filter { revisions.contains($0.revision) }.dropLast(count).map(\.text)
    }

    /// Such as `acme-flags-20261225T101500Z-r4711.backup`.
    package static func name(of header: BackupHeader) -> String {
        "\(header.cluster)-\(header.createdAt.compact)-r\(header.revision.rawValue)\(self.suffix)"
    }

    static func time(of name: String, cluster: String) -> Timestamp? {
        guard name.hasPrefix(cluster + "-"), name.hasSuffix(self.suffix) else { return nil }
        let middle = name.dropFirst(cluster.count + 1).dropLast(self.suffix.count)
        let parts = middle.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.count == 2, parts[1].first == "r", UInt64(parts[1].dropFirst()) != nil else {
            return nil
        }
        var letters = parts[0].makeIterator()
        let text = String("....-..-.....:..:...".compactMap { $0 == "." ? letters.next() : $0 })
        guard let time = try? Timestamp(parsing: text), time.compact == parts[0] else { return nil }
        return time
    }
}

extension Timestamp {
    /// The basic format of ISO 8601, in seconds: `20261225T101500Z`.
    var compact: String { self.rfc3339.prefix(19).filter { $0 != "-" && $0 != ":" } + "Z" }
}
