internal import BanderaClientProtocol
internal import Flags

/// Prints events of the audit log, a line each.
struct AuditEventRendering: Sendable {
    let format: OutputFormat

    private static let columns: [Table.Column] = [
        .words("TIME"), .words("TYPE"), .words("ACTOR"), .words("ACTION"), .words("OBJECT"),
        .words("DETAILS"),
    ]
    /// Fixed widths that fit most rows, because later rows are not known yet.
    private static let widths = [24, 6, 28, 16, 36, 0]

    /// The headings of the table; `nil` for JSON.
    var heading: String? {
        guard self.format == .table else { return nil }
        return Self.row(Self.columns.map(\.heading))
    }

    /// The line for an event.
    func line(_ event: AuditEvent) -> String {
        guard self.format == .table else { return event.json }
        let start = [event.time.rfc3339, event.kind.rawValue, event.actor.text]
        switch event {
        case .change(let row):
            let isInEnvironment = !row.environment.isEmpty && row.kind != "environment"
            let place = isInEnvironment ? "\(row.environment)/" : ""
            let changes = AuditRendering.changes(row)
            let reason = row.reason.isEmpty ? "" : "(\(row.reason))"
            let details = [changes, reason].filter { !$0.isEmpty }.joined(separator: " ")
            return Self.row(start + [row.action, "\(row.kind) \(place)\(row.subject)", details])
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
