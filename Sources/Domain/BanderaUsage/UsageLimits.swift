/// Every bound of counting usage, in one place.
package enum UsageLimits {
    /// Values of one dimension that a flag is counted by in one minute on one node, whatever their size.
    ///
    /// Later ones are counted together as `UsageRow.others`, until they have one in this many events.
    package static let valuesPerDimensionMax = 200
    /// The same with the large values that are added.
    static let namedValuesMax = 1_000
    /// Variations of one flag that are counted apart, over all that is reported; a flag has at most
    /// 64 at a time, but may be given others.
    package static let variationsPerFlagMax = 128
    /// UTF-8 bytes of a dimension's value or a variation's name; longer ones are counted as
    /// `UsageRow.others`.
    package static let valueBytesMax = 256
    /// Rows that wait on a node to be replicated.
    ///
    /// Of these, of the flags and minutes, and of the sketches an organization may have as many as
    /// there is still room for: one alone half of all, and there is always some left for another.
    package static let rowsPendingMax = 100_000
    /// Flags and minutes that a node counts at one time.
    package static let periodsMax = 40_000
    /// Bytes of one batch when it is written down: half of what nodes take of one entry of the log.
    ///
    /// With ids of usual lengths the limit of rows is reached first.
    package static let batchBytesMax = 512 << 10
    /// Bytes of a batch that refused calls may take, and as many each for reads and for reports of deliveries.
    package static let sideBytesPerBatchMax = 96 << 10
    /// What each organization gets of a batch at least, when it is its turn: rows, sketches,
    /// registers and bytes.
    ///
    /// When there are too many for that in one batch, the others come first in the next.
    package static let rowsPerTurnMin = 64
    package static let sketchesPerTurnMin = 64
    package static let registersPerTurnMin = 1_024
    package static let bytesPerTurnMin = 16 << 10
    /// Rows of one batch: with ids of usual lengths some 250 kB of log.
    package static let rowsPerBatchMax = 2_000
    /// Registers of one batch, over all its sketches.
    package static let registersPerBatchMax = 20_000
    /// Sketches of one batch.
    package static let sketchesPerBatchMax = 2_000
    /// Variations of flags whose distinct users a node keeps; each is 1 kB.
    package static let sketchesMax = 16_384
    /// Callers and methods of refused calls, and as many of reads, kept apart until the next batch.
    package static let callsPendingMax = 256
    /// Reports of deliveries that wait for the next batch.
    package static let deliveriesPendingMax = 1_024
    /// How old what an SDK reports may be and still be counted in its own minute: an SDK that was
    /// cut off reports late, and one whose clock is wrong must not write into last year.
    package static let reportAgeMillisecondsMax: Int64 = 3_600_000
    /// How far ahead of the node an SDK's clock may be.
    package static let reportAheadMillisecondsMax: Int64 = 60_000
    /// Units of experiments that wait on a node to be replicated.
    package static let unitsPendingMax = 400_000
    /// Phases with observations that wait in an SDK, or for one organization on a node.
    package static let phasesPendingMax = 4_096
    /// Bytes of the observations in one report or log entry, if all numbers had their largest size.
    ///
    /// Usual units take a third of that.
    package static let observationBytesMax = 128 << 10
    /// How long the cluster recognizes a batch's id, and an event that arrives again by another route.
    package static let markMilliseconds: Int64 = 3_600_000
    /// Marks in one table of an organization; the oldest are removed first.
    package static let marksMax = 131_072
    /// How far in the past a device's report is believed to begin; its clock may be slow.
    package static let deviceLagMillisecondsMax: Int64 = 30_000
}
