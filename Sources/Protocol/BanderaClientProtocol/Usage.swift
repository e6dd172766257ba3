package import Flags

/// What was used when, sorted by start, flag, variation and value.
package struct UsageQueryResponse: Hashable, Sendable {
    package var revision: Revision
    package var rows: [UsageRow]
    /// Whether there was more than one answer may have: ask for less.
    package var isCut: Bool
    /// Whether usage of the value that the query names may be in rows of `UsageRow.others`.
    package var mayBeInOthers = false
    /// Whether the oldest periods are missing, because only their totals are still kept.
    package var hasExpired = false

    package init(revision: Revision, rows: [UsageRow], isCut: Bool) {
        self.revision = revision
        self.rows = rows
        self.isCut = isCut
    }
}
