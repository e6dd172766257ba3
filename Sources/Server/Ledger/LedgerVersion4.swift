/// The additions of schema version 4.
enum LedgerVersion4 {
    /// The statements that turn version 3 into version 4.
    static let addedTables = Self.eventBatches

    /// `marks` lists each key and its value in hexadecimal, separated by spaces.
    private static let eventBatches = """

        CREATE TABLE event_batches (
            organization TEXT NOT NULL,
            mark_table INTEGER NOT NULL,
            revision INTEGER NOT NULL,
            time_ms INTEGER NOT NULL,
            marks TEXT NOT NULL,
            PRIMARY KEY (organization, mark_table, revision)
        ) STRICT;
        CREATE TABLE uncounted_events (
            organization TEXT NOT NULL,
            environment TEXT NOT NULL,
            document TEXT NOT NULL,
            PRIMARY KEY (organization, environment)
        ) STRICT;

        """
}
