package import Flags

/// One step of pruning.
///
/// Only the record store has the rows, so it selects them and completes the history row of the step.
package struct Pruning: Hashable, Sendable {
    /// The rows that the step may delete.
    package enum Rows: Hashable, Sendable {
        case history(through: Revision)
        case usage(before: Timestamp, sha256: String)
    }

    package let rows: Rows
    /// Empty for the platform.
    package let organization: String
    /// The store's clock.
    package let time: Timestamp
    fileprivate let revision: Revision
    fileprivate let actor: String
    fileprivate let reason: String

    /// The history row of the step; `result` describes what it deleted.
    package func historyRow(_ kind: ObjectHistoryRow.Kind, result: Value) -> ObjectHistoryRow {
        ObjectHistoryRow(
            organization: self.organization,
            kind: kind,
            subject: self.organization.isEmpty ? "platform" : self.organization,
            revision: self.revision,
            time: self.time,
            actor: self.actor,
            action: .remove,
            reason: self.reason,
            before: .null,
            after: result
        )
    }
}

extension FlagStore {
    func prune(
        _ rows: Pruning.Rows,
        of organization: String,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard organization.isEmpty || self.tenants[organization] != nil else {
            throw .noOrganization(organization)
        }
        let pruning = Pruning(
            rows: rows,
            organization: organization,
            time: self.time,
            revision: stamp.revision,
            actor: stamp.actor,
            reason: stamp.reason
        )
        return [.pruning(pruning)]
    }
}
