internal import Flags

/// The connection of a subscriber; `subscribers.proto` describes the cases.
package enum SubscriberState: String, Hashable, Sendable, CaseIterable {
    case unknown, connected, silent, lost, disconnected, stopped

    /// Whether a rollback is incomplete while such a subscriber lacks it; the others are only named.
    package var isAwaited: Bool { self == .connected || self == .lost }

    /// Whether it has an open stream.
    package var isOpen: Bool { self == .connected || self == .silent }
}

extension SubscribersRequest {
    package var freshness: Freshness { Freshness(atLeast: self.lacking) }
}

extension [SubscriberStatus] {
    /// The number of subscribers in these rows.
    package var total: Int { self.reduce(0) { $0 + Int($1.count) } }

    /// The first applications with their first hosts, in no language: `shop (web-1, web-2), worker (job-1)`.
    package var names: String {
        func some(_ names: [String], max: Int) -> String {
            (names.prefix(max) + (names.count > max ? ["…"] : [])).joined(separator: ", ")
        }
        let applications = Dictionary(grouping: self, by: \.application).map { name, rows in
            let hosts = Set(rows.map(\.host)).subtracting([""]).sorted()
            return hosts.isEmpty ? name : "\(name) (\(some(hosts, max: 3)))"
        }
        return some(applications.sorted(), max: 5)
    }
}
