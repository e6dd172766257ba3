internal import BanderaClientProtocol
internal import Flags

/// One page of the audit log, on which a change set takes one place however large it is.
struct AuditRows {
    /// A row; that of an applied change set has its last parts, newest first.
    struct Group {
        let row: AuditRow
        var parts: [AuditRow] = []
    }

    private(set) var groups: [Group] = []
    /// The `before` of the next page; `nil` on the last one.
    private(set) var next: UInt64?
    /// Whether it is the last page, and older rows were pruned.
    private(set) var isPruned = false

    /// Reads the rows of a request for the newest first.
    init(_ request: AuditRequest, ask: (AuditRequest) async throws -> AuditResponse) async throws {
        var request = request
        request.limit = UInt32(PanelLimits.rowsMax)
        for _ in 0..<PanelLimits.auditReadsMax {
            let answer = try await ask(request)
            // A search for revisions lists every part.
            var groups = Self.groups(of: answer.rows, nestsParts: request.after == 0)
            self.next = answer.hasMore ? answer.rows.last?.id : nil
            self.isPruned = !answer.hasMore && answer.prunedThrough > .zero
            guard answer.hasMore, request.after == 0, let last = groups.last,
                last.row.changeSet != .zero, let set = last.row.recordedSet
            else {
                self.groups += groups
                return
            }
            // The answer ends in a set: read it again from its row, or go on before its first part.
            if groups.count > 1, last.parts.count < PanelLimits.auditPartsMax {
                request.before = groups.removeLast().row.id + 1
            } else {
                request.before = set.firstRevision.rawValue << 3
            }
            self.groups += groups
            self.next = request.before
            if self.groups.count >= PanelLimits.rowsMax { return }
        }
    }

    private static func groups(of rows: [AuditRow], nestsParts: Bool) -> [Group] {
        var groups: [Group] = []
        for row in rows {
            // One command can record the same action for a flag and for its release.
            let isRepeated =
                row.kind == "release"
                && rows.contains {
                    $0.kind == "flag" && $0.revision == row.revision && $0.action == row.action
                }
            guard !isRepeated else { continue }
            guard nestsParts, row.isPartOfSet, let last = groups.last,
                last.row.kind == ChangeSet.kind, last.row.changeSet == row.changeSet
            else {
                groups.append(Group(row: row))
                continue
            }
            if last.parts.count < PanelLimits.auditPartsMax {
                groups[groups.count - 1].parts.append(row)
            }
        }
        return groups
    }
}
