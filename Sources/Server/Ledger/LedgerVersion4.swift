/// The additions of schema version 4.
enum LedgerVersion4 {
    /// The statements that turn version 3 into version 4.
    static let addedTables = Self.eventBatches

    private static let eventBatches = """

        CREATE TABLE event_batches (
            id INTEGER PRIMARY KEY
        ) STRICT;

        """
}
