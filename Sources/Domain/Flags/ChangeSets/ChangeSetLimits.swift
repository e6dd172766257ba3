/// The limits of change sets, on which all nodes must agree.
package enum ChangeSetLimits {
    /// The parts of one set: all companies of an organization, and all flags of an environment.
    package static let partsMax = 125_000
    /// The size of one set in the log.
    package static let bytesMax: UInt64 = 64 << 20
    /// The parts in one log entry.
    package static let portionPartsMax = 1_000
    /// The size after which a log entry takes no further part.
    package static let portionBytes = 128 << 10
    /// The sets of one organization that are staging, proposed or scheduled.
    package static let unfinishedMax = 1_000
    /// Their size.
    package static let unfinishedBytesMax: UInt64 = 128 << 20
    /// The finished sets that one organization keeps; the history keeps them all.
    package static let finishedMax = 1_000
    /// The IDs of one kind that answers and the history show of a set, and that a finished switch remembers.
    package static let shownIDsMax = 64
    /// The IDs that a finished edit of a list remembers because it had nothing to do for them.
    package static let confirmedIDsMax = 16_384
    /// Their size.
    package static let confirmedBytesMax = 1 << 20
    /// The same for the sets of one organization that have more than they show; the oldest lose theirs.
    package static let allConfirmedBytesMax = 4 << 20
    /// The most IDs and other values in the intent of a waiting switch.
    package static let intentValuesMax = 16_384
    /// The time after which a set that was never submitted is discarded.
    package static let stagingMilliseconds: Int64 = 600_000
    /// The number of days for which a set can be scheduled ahead.
    package static let scheduleDaysMax: Int64 = 730
    /// The flags that a set names in its summary.
    package static let flagsNamedMax = 20
    /// The parts of proposals, and of schedules, that one forecast tries; of further sets it checks only the mandate.
    package static let forecastPartsMax = 1_000
    /// The IDs that the edits of lists store again in the schedules on which one plan builds.
    package static let outlookIDsMax = 5_000_000
    /// The comments on one proposal.
    package static let commentsMax = 100
}
