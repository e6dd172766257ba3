internal import BanderaClientProtocol
internal import Declarative
internal import FlagStore
internal import Flags

/// One page of the audit log, on which an action takes one place however many rows it wrote.
struct AuditRows {
    /// The main row of an action, and its other rows; of a change set the last ones, newest first.
    struct Group {
        var row: AuditRow
        var parts: [AuditRow] = []

        /// Adds an earlier row of the same revision; the first one leads, unless a set or a flag does.
        fileprivate mutating func add(_ earlier: AuditRow) {
            if [ChangeSet.kind, "flag"].contains(self.row.kind) {
                self.parts.append(earlier)
            } else {
                self.parts.append(self.row)
                self.row = earlier
            }
        }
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
            var answer = try await ask(request)
            // Some of the rows of a long list would show IDs as added or removed that have only moved.
            if answer.hasMore, let cut = answer.rows.last?.segmentChange,
                let end = answer.rows.firstIndex(where: { $0.segmentChange == cut }), end > 0
            {
                answer.rows.removeSubrange(end...)
            }
            // A search for revisions lists every part.
            var groups = Self.groups(of: answer.rows, nestsParts: request.after == 0)
            self.next = answer.hasMore ? answer.rows.last?.id : nil
            self.isPruned = !answer.hasMore && answer.prunedThrough > .zero
            guard answer.hasMore, request.after == 0, let last = groups.last,
                last.row.changeSet != .zero, let set = last.row.recordedSet
            else {
                // The last action may have further rows: the next page shows it whole.
                if answer.hasMore, groups.count > 1, let cut = groups.last?.row.revision,
                    cut != groups[groups.count - 2].row.revision
                {
                    groups.removeLast()
                    self.next = HistoryRowID(after: cut).rawValue
                }
                self.groups += groups
                return
            }
            // The answer ends in a set: read it again from its row, or go on before its first part.
            if groups.count > 1, last.parts.count < PanelLimits.auditPartsMax {
                request.before = groups.removeLast().row.id + 1
            } else {
                request.before = HistoryRowID(firstOf: set.firstRevision).rawValue
            }
            self.groups += groups
            self.next = request.before
            if self.groups.count >= PanelLimits.rowsMax { return }
        }
    }

    /// The actions of rows that are ordered from the newest.
    static func groups(of rows: [AuditRow], nestsParts: Bool) -> [Group] {
        var groups: [Group] = []
        for row in rows.joiningSegments {
            // One command can record the same action for a flag and for its release.
            let isRepeated =
                row.kind == "release"
                && rows.contains {
                    $0.kind == "flag" && $0.revision == row.revision && $0.action == row.action
                }
            guard !isRepeated else { continue }
            let lead = groups.last?.row
            if let lead, lead.kind == ChangeSet.kind, lead.changeSet != .zero {
                guard nestsParts, row.isPartOfSet, lead.changeSet == row.changeSet else {
                    groups.append(Group(row: row))
                    continue
                }
                if groups[groups.count - 1].parts.count < PanelLimits.auditPartsMax {
                    groups[groups.count - 1].parts.append(row)
                }
            } else if lead?.revision == row.revision {
                groups[groups.count - 1].add(row)
            } else {
                groups.append(Group(row: row))
            }
        }
        return groups
    }
}
