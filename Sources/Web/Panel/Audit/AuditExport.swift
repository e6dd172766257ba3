internal import BanderaClientProtocol
internal import Flags
internal import Gateway
internal import TimeZones

/// The changes that match the filters, as a file.
struct AuditExport: PanelView {
    let selection: AuditFilter

    var context: PanelContext { self.selection.context }

    /// `audit` is a table; `json` has the format of `bandera history export`.
    func file(_ name: String) async throws -> WebResponse? {
        switch name {
        case "audit":
            let columns = [
                "time", "revision", "actor", "environment", "kind", "subject", "action", "reason",
                "before", "after",
            ]
            return CSVTable(columns: columns, rows: try await self.rows().map(self.cells)).download(
                as: name
            )
        case "json":
            let lines = try await self.rows().reversed().map(\.exportLine)
            return .download(
                "audit.jsonl",
                type: "application/x-ndjson",
                Array(lines.joined().utf8)
            )
        default: return nil
        }
    }

    private func cells(_ row: AuditRow) -> [String] {
        [
            self.format.zone.rfc3339(row.time), row.revision.description,
            Principal(row.actor).words,
            row.environment, row.kind, row.subject, row.action, row.reason, row.before, row.after,
        ]
    }

    /// All matching rows; an export is complete, or it fails.
    private func rows() async throws -> [AuditRow] {
        var request = try self.selection.request()
        var rows: [AuditRow] = []
        var bytes = 0
        while true {
            let answer = try await self.context.ask(request)
            rows += answer.rows
            for row in answer.rows { bytes += row.before.utf8.count + row.after.utf8.count }
            guard rows.count <= PanelLimits.auditExportRowsMax,
                bytes <= PanelLimits.auditExportBytesMax
            else {
                throw self.exportTooLarge(command: self.suggesting("history export"))
            }
            guard answer.hasMore, let last = answer.rows.last else { return rows }
            request.before = last.id
        }
    }
}
