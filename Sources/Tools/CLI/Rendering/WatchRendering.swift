internal import BanderaClientProtocol
internal import Flags

/// Prints the events of a watch, a line each.
struct WatchRendering: Sendable {
    let format: OutputFormat
    let environment: EnvironmentID

    private static let columns: [Table.Column] = [
        .numbers("REVISION"), .words("EVENT"), .words("KEY"),
        .words("STATUS"), .words("ENABLED"), .numbers("ROLLOUT"),
        .words("AUDIENCE"),
    ]
    /// Fixed widths that fit most rows, because later rows are not known yet.
    private static let widths = [10, 8, 32, 11, 7, 8, 0]

    /// The headings of the table; `nil` for JSON.
    var heading: String? {
        guard self.format == .table else { return nil }
        return Table.line(
            Self.columns.map(\.heading),
            widths: Self.widths,
            columns: Self.columns
        )
    }

    /// The line for a change.
    func line(_ change: Change) -> String {
        guard self.format == .table else { return change.json }
        return self.row(
            [change.revision.description, change.event, change.key] + self.cells(change.flag)
        )
    }

    /// The lines for a complete set of flags: one in JSON, one a flag in a table.
    func lines(_ flags: [Flag], at revision: Revision) -> [String] {
        switch self.format {
        case .table:
            flags.map { flag in
                self.row(
                    [flag.revision.description, "snapshot", flag.key.rawValue] + self.cells(flag)
                )
            }
        case .json:
            [FlagsSnapshot(environment: self.environment, revision: revision, flags: flags).json]
        }
    }

    /// The cells of a flag, which are empty for a segment.
    private func cells(_ flag: Flag?) -> [String] {
        guard let flag else { return ["", "", "", ""] }
        return [
            FlagRendering.status(flag), FlagRendering.yesNo(flag.enabled), "\(flag.rollout) %",
            FlagRendering.audience(flag.audience),
        ]
    }

    private func row(_ cells: [String]) -> String {
        Table.line(cells.map(Table.printable), widths: Self.widths, columns: Self.columns)
    }
}
