/// The limits of the bytes that an organization keeps, and of those that a node holds.
///
/// The node that receives a write checks them, so nodes need not agree on them.
package enum BudgetLimits {
    /// The budget of memory without a quota.
    package static let memoryBytesDefault = 1_000_000_000
    /// The budget of disk space without a quota.
    package static let diskBytesDefault = 10_000_000_000
    /// The largest quota.
    package static let quotaBytesMax = 1_000_000_000_000_000
    /// The length of a quota as text.
    package static let sizeTextBytesMax = 24
    /// The bytes beyond each budget that an organization has for changes that take some, but add no object.
    ///
    /// These are edits, earlier revisions, turning a flag off for some users, and proposals and schedules of them.
    package static let reserveBytes = 64_000_000
    /// The share of a budget from which changes get a warning.
    package static let warningPercent = 90
    /// The share of a node's limit, of memory or of a snapshot, at which it rejects growth.
    package static let fullPercent = 85
    /// The memory that a node keeps free at least: a list of 90,000 UUIDs takes 125 MB while it is written.
    package static let requestBytesMax = 160 << 20
    /// The share of its memory below which it accepts growth again.
    package static let relievedPercent = 80
}
