/// Limits of raw events.
package enum EventLimits {
    /// The longest retention.
    package static let daysMax: UInt32 = 3_660
    /// The retention of an environment that names none.
    package static let daysDefault: UInt32 = 30
    /// The rows and bytes of a page.
    package static let pageRowsMax = 10_000
    package static let pageBytesMax = 2 << 20
    /// The rows of a page that the caller does not size.
    package static let pageRowsDefault = 100
    /// The units that a node joins in its memory.
    package static let joinedUnitsMax = 5_000_000
    /// The bytes of an engine's response: about 5 million different values of units.
    static let responseBytesMax = 256 << 20
    /// The time that an engine or a node has for one statement.
    package static let statementSeconds = 120
    /// The rows and bytes of one delivery to an engine.
    static let deliveryRowsMax = 50_000
    static let deliveryBytesMax = 16 << 20
    /// How long delivered events stay on the node, for tails: up to twice this time.
    static let tailMilliseconds: Int64 = 300_000
    /// The users of one erasure, and its companies.
    package static let erasedUsersMax = 100
    /// The SQL for the erasures of one deletion, and for those that a query hides: about 2,500 and 50,000 users.
    static let deletedErasureBytesMax = 100_000
    static let hiddenErasureBytesMax = 2_000_000
    /// The time that an engine has for a look at its state.
    static let checkSeconds = 5
    /// The delivered rows that a node looks for in the engine; enough to have some in each of a few shards.
    static let witnessesMax = 16
    /// Those that it keeps of removed nodes.
    static let inheritedWitnessesMax = 4 * witnessesMax
    /// The delivered rows among which it chooses them, so that erasures leave some.
    static let sparedRowsMax = 10_000
    /// The inserts with which one delivery searches for bad rows, and the suspects that it takes from earlier ones.
    static let searchInsertsMax = 100
    static let retriedRowsMax = 1_000
    /// The rows of a handover that fit into one request.
    static let parcelBytesMax = 700 << 10
    /// The rows that a node adds up for one request, and the unfinished tallies that it holds.
    static let talliedRowsMax = 500_000
    static let openTalliesMax = 8
    /// The metrics of one breakdown, and the saved ones of an organization.
    package static let metricsPerBreakdownMax = 8
    package static let savedMetricsMax = 1_000
    /// The bytes of events that wait for the disk.
    package static let queuedBytesMax = 256 << 20
    /// The space that events leave on a disk for the log and the records.
    package static let freeBytesMin: UInt64 = 512 << 20

    package static let day: Int64 = 86_400_000
}

/// A failure of the disk or of an engine.
package struct EventError: Error, Equatable {
    /// For operators: it can name paths and hosts.
    package let message: String

    /// The engine's code, if it has rejected the content of a row.
    package let rejection: String?
    /// Whether the server has not answered at all.
    var isSilence = false

    package init(_ message: String, rejection: String? = nil) {
        (self.message, self.rejection) = (message, rejection)
    }

    /// The file is corrupt, so trying again is useless.
    package static let damaged = Self(
        "events.sqlite is damaged: stop the node, delete events.sqlite*, and start it"
    )
}
