internal import BanderaClientProtocol
internal import Flags

/// Prints rows of the history and the results of verifying it.
enum AuditRendering {

    /// What a row changed, in one line.
    static func changes(_ row: AuditRow) -> String {
        if let set = row.recordedSet {
            let time = set.state == .scheduled ? set.at.map { " for \($0.rfc3339)" } ?? "" : ""
            let counts = set.objectCounts.map { "\($0.action) \($0.kind) (\($0.count))" }
            return "\(set.state.rawValue)\(time): \(counts.joined(separator: ", "))"
        }
        let after = self.value(row.after)
        if row.kind == ObjectHistoryRow.Kind.cluster.rawValue,
            let recovery = try? DocumentReader(opening: after, "a recovery"),
            let kept = try? recovery.revision("kept"), kept > .zero
        {
            return "kept revision \(kept), resumed at \(row.revision)"
        }
        return ExperimentHistory.sentence(kind: row.kind, after)
            ?? DifferenceRendering.sentence(self.value(row.before), after)
    }

    /// The results of verifying histories, a row each.
    static func document(_ verdicts: [HistoryVerdict]) -> Document {
        let table = Table(
            [
                .words("ORGANIZATION"), .words("NODE"),
                .numbers("ROWS"), .words("VERDICT"),
                .words("LAST HASH"), .words("ERROR"),
            ],
            rows: verdicts.map { verdict in
                [
                    verdict.organization, verdict.node.map(String.init) ?? "",
                    String(verdict.rows),
                    verdict.error == nil
                        ? verdict.firstBad.map {
                            verdict.isGap ? "incomplete before row \($0)" : "altered at row \($0)"
                        } ?? self.intact(verdict)
                        : "no answer",
                    verdict.head, verdict.error ?? "",
                ]
            }
        )
        return Document(table: table, json: HistoryVerdict.list(verdicts))
    }

    private static func intact(_ verdict: HistoryVerdict) -> String {
        "intact" + (verdict.pruned == 0 ? "" : ", \(verdict.pruned) rows pruned")
            + (verdict.erased == 0 ? "" : ", \(verdict.erased) rows with erased names")
    }

    /// A document of a row; `null` if there is none.
    static func value(_ json: String) -> Value {
        json.isEmpty ? .null : (try? JSONReader.value(json)) ?? .string(json)
    }
}
