package import Flags

/// The ID of a history row: its revision, and in the lowest three bits its place among the rows of that revision.
package struct HistoryRowID: Hashable, Sendable {
    /// The most rows that one revision has.
    package static let perRevision: UInt64 = 8

    package let rawValue: UInt64

    package init(_ rawValue: UInt64) { self.rawValue = rawValue }

    /// The first row of a revision; the largest ID if the revision is too large to have rows.
    package init(firstOf revision: Revision) {
        let (id, isOver) = revision.rawValue.multipliedReportingOverflow(by: Self.perRevision)
        self.rawValue = isOver ? .max : id
    }

    /// The last row that a revision can have.
    package init(lastOf revision: Revision) {
        self.rawValue = Self(firstOf: revision).rawValue | (Self.perRevision - 1)
    }

    /// The first row of the next revision.
    package init(after revision: Revision) {
        self.rawValue = Self(lastOf: revision).rawValue.addingCapped(1)
    }

    package var revision: Revision { Revision(self.rawValue / Self.perRevision) }
}
