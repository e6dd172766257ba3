internal import BanderaClientProtocol
internal import Events
internal import FlagStore
internal import Flags
internal import Measurement

/// The JSON reports of SDKs, whose raw events have a parser of their own.
enum ReportFuzz {
    static func run(_ input: [UInt8]) {
        for row in Self.rows(of: input) ?? [] { Self.checkStorable(row) }
        // Only the parser of rows accepts a repeated member.
        guard let tree = try? JSONReader.context(input) else { return }
        var visitor = Members()
        let rest = try? JSONReader.context(input, within: .init(), rowsOf: "events", &visitor)
        precondition(rest != nil, "the parser of rows rejects valid JSON")
        guard case .array(let events) = tree.fields["events"] else { return }
        precondition(visitor.rows == events.map(\.fields), "the parsers disagree")
    }

    private static func rows(of json: [UInt8]) -> [EventRow]? {
        let now = Timestamp(milliseconds: 1_770_000_000_000)
        let environment = EnvironmentID(organization: "acme", environment: "production")
        var report = UsageReport(environment: environment, start: now)
        report.json = json
        return try? report.parsed(in: FlagStore(), now: now).rows
    }

    private static func checkStorable(_ row: EventRow) {
        precondition(!row[.name].isEmpty, "an event without a name")
        precondition(row.total.count <= RawEvent.countMax, "a count beyond the limit")
        for text: EventRow.Text in [
            .name, .flag, .variation, .user, .company, .plan, .role, .region,
        ] {
            precondition(row[text].storable.isSame(as: row[text]), "a text that no engine takes")
        }
        let metadata = try? JSONReader.settings(Array(row[.metadata].utf8))
        guard case .object = metadata else { preconditionFailure("metadata that is no object") }
    }
}

/// Collects the members of each row by name.
private struct Members: JSONRowVisitor {
    private(set) var rows: [[String: Value]] = []
    private var row: [String: Value] = [:]
    private var name = ""

    mutating func begin(member name: Span<UInt8>) { self.name = Self.text(name) }
    mutating func take(plain text: Span<UInt8>) { self.take(.string(Self.text(text))) }
    mutating func take(_ value: Value) { self.row[self.name] = value }
    mutating func endRow() { self.rows.append(exchange(&self.row, with: [:])) }

    private static func text(_ bytes: Span<UInt8>) -> String {
        String(decoding: bytes.indices.map { bytes[$0] }, as: UTF8.self)
    }
}
