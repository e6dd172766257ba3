internal import BanderaClientProtocol
internal import Declarative
internal import Flags
internal import TimeZones

/// Prints events of the audit log, a line each; a table has the parts of a change set below its row.
struct AuditEventRendering: Sendable {
    private let format: OutputFormat
    private let zone: TimeZoneRules
    /// Whether the rows of change sets are among the events.
    private let groups: Bool
    /// The first parts of a set, which wait for its row, and the number of all.
    private var parts: [AuditRow] = []
    private var partCount = 0
    /// The last rows, if they are of one change of a segment, which can have more.
    private var segment: [AuditRow] = []

    private static let partsMax = 20
    private static let columns: [Table.Column] = [
        .words("TIME"), .words("TYPE"), .words("ACTOR"), .words("ACTION"), .words("OBJECT"),
        .words("DETAILS"),
    ]
    /// Fixed widths that fit most rows, because later rows are not known yet.
    private static let widths = [29, 6, 28, 16, 36, 0]

    init(format: OutputFormat, in zone: TimeZoneRules = .utc, groups: Bool = true) {
        self.format = format
        self.zone = zone
        self.groups = groups && format == .table
    }

    /// The headings of the table; `nil` for JSON.
    var heading: String? {
        guard self.format == .table else { return nil }
        return Self.row(Self.columns.map(\.heading))
    }

    /// The lines that the next event completes.
    mutating func lines(_ event: AuditEvent) -> [String] {
        guard self.format == .table else { return [self.line(event)] }
        guard case .change(let row) = event, let change = row.segmentChange else {
            return self.takeSegment() + self.lines(whole: event)
        }
        let earlier = self.segment.first?.segmentChange == change ? [] : self.takeSegment()
        self.segment.append(row)
        return earlier
    }

    private mutating func takeSegment() -> [String] {
        let rows = self.segment.joiningSegments
        self.segment = []
        return rows.flatMap { self.lines(whole: .change($0)) }
    }

    private mutating func lines(whole event: AuditEvent) -> [String] {
        guard self.groups, case .change(let row) = event else { return [self.line(event)] }
        let earlier = self.parts.first?.changeSet == row.changeSet ? [] : self.rest()
        guard row.isPartOfSet else {
            return earlier + [self.line(event)] + self.takeParts(Self.line(part:))
        }
        self.partCount += 1
        if self.parts.count < Self.partsMax { self.parts.append(row) }
        return earlier
    }

    /// The lines of parts whose set's row was not selected.
    mutating func rest() -> [String] {
        let rendering = Self(format: self.format, in: self.zone)
        return self.takeSegment() + self.takeParts { rendering.line(.change($0)) }
    }

    private mutating func takeParts(_ line: (AuditRow) -> String) -> [String] {
        defer { (self.parts, self.partCount) = ([], 0) }
        let more = self.partCount - self.parts.count
        let note = ["", "", "", "  and \(more) more", "", "-o json lists all"]
        return self.parts.map(line) + (more > 0 ? [Self.row(note)] : [])
    }

    private static func line(part row: AuditRow) -> String {
        Self.row([
            "", "", "", "  \(row.action)", "  \(Self.object(row))", AuditRendering.changes(row),
        ])
    }

    private static func object(_ row: AuditRow) -> String {
        let isInEnvironment = !row.environment.isEmpty && row.kind != "environment"
        return "\(row.kind) \(isInEnvironment ? "\(row.environment)/" : "")\(row.wholeSubject)"
    }

    /// The line for an event.
    func line(_ event: AuditEvent) -> String {
        guard self.format == .table else { return event.json }
        let start = [self.zone.rfc3339(event.time), event.kind.rawValue, event.actor.text]
        switch event {
        case .change(let row):
            let set = row.isPartOfSet ? "[change set \(row.changeSet)]" : ""
            let changes = AuditRendering.changes(row)
            let reason = row.reason.isEmpty ? "" : "(\(row.reason))"
            let details = [changes, reason, set].filter { !$0.isEmpty }.joined(separator: " ")
            return Self.row(start + [row.action, Self.object(row), details])
        case .calls(let calls, _):
            // The package of the contract is the same for all methods.
            let method = calls.method.split(separator: ".").last.map(String.init) ?? ""
            let count = calls.count == 1 ? "1 call" : "\(calls.count) calls"
            return Self.row(start + [method, "", count])
        }
    }

    private static func row(_ cells: [String]) -> String {
        Table.line(cells.map(Table.printable), widths: Self.widths, columns: Self.columns)
    }
}
