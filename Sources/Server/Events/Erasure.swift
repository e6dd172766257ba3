internal import FlagStore
package import Flags

/// The order to delete the events that some users and companies had until a time.
package struct Erasure: Sendable {
    package let stream: UInt64
    package let time: Timestamp
    let revision: Revision
    fileprivate let hashes: [Int64]
    fileprivate let companies: [String]

    package init?(_ resource: Resource) {
        guard let hidden = try? DocumentReader(opening: resource.unrecorded, "an erasure"),
            let stream: UInt64 = try? hidden.whole("stream"),
            let time: Int64 = try? hidden.whole("time"),
            let hashes = try? hidden.texts("hashes"), let companies = try? hidden.texts("companies")
        else { return nil }
        (self.stream, self.revision, self.companies) = (stream, resource.revision, companies)
        self.time = Timestamp(milliseconds: time)
        self.hashes = hashes.compactMap { Int64($0) }
    }

    /// About its bytes in SQL.
    var size: Int { self.companies.reduce(40 * self.hashes.count) { $0 + 20 + 4 * $1.utf8.count } }
}

/// The events that some erasures cover.
package struct ErasedEvents: Hashable, Sendable {
    /// Until when each is erased; companies as bytes, because no store equates the forms of Unicode.
    private var users: [Int64: Int64] = [:]
    private var companies: [[UInt8]: Int64] = [:]

    init(_ erasures: some Sequence<Erasure> = [Erasure]()) {
        for erasure in erasures {
            let time = erasure.time.milliseconds
            self.users.merge(erasure.hashes.map { ($0, time) }, uniquingKeysWith: max)
            self.companies.merge(
                erasure.companies.map { (Array($0.utf8), time) },
                uniquingKeysWith: max
            )
        }
    }

    func contains(user hash: Int64, company: @autoclosure () -> String, at time: Int64) -> Bool {
        time <= self.users[hash] ?? .min
            || !self.companies.isEmpty && time <= self.companies[Array(company().utf8)] ?? .min
    }

    /// The rows in SQL, at a cost for each that does not grow with the erasures.
    func condition(in dialect: SQLDialect) -> String {
        func lookup(_ column: String, _ times: [(key: String, time: Int64)]) -> String? {
            guard !times.isEmpty else { return nil }
            let keys = times.map(\.key).joined(separator: ",")
            guard dialect != .clickHouse else {
                return
                    "time_ms <= transform(\(column), [\(keys)], \(times.map(\.time)), toUInt64(0))"
            }
            let cases = times.map { "WHEN \($0.key) THEN \($0.time) " }.joined()
            return "\(column) IN (\(keys)) AND time_ms <= CASE \(column) \(cases)END"
        }
        // In ClickHouse, large and negative literals have no common type.
        let users =
            dialect == .clickHouse
            ? lookup("toUInt64(user_hash)", self.users.map { ("\(UInt64(bitPattern: $0))", $1) })
            : lookup("user_hash", self.users.map { ("\($0)", $1) })
        let (column, names) = dialect.comparing(
            "company",
            with: self.companies.keys.map { String(decoding: $0, as: UTF8.self) }
        )
        let companies = lookup(column, zip(names, self.companies.values).map { ($0, $1) })
        let parts = [users, companies].compactMap(\.self)
        return parts.isEmpty ? "(1 = 0)" : "(\(parts.joined(separator: " OR ")))"
    }
}
