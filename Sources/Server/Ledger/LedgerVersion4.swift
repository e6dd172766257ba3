/// The additions of schema version 4.
enum LedgerVersion4 {
    /// The statements that turn version 3 into version 4.
    static let addedTables = Self.eventBatches + Self.changeSets + Self.resources + Self.removals

    private static let removals = """
        CREATE TABLE last_removals (
            organization TEXT NOT NULL,
            environment TEXT NOT NULL,
            document TEXT NOT NULL,
            PRIMARY KEY (organization, environment)
        ) STRICT;

        """

    private static let resources = """
        CREATE TABLE resources (
            organization TEXT NOT NULL,
            kind TEXT NOT NULL,
            name TEXT NOT NULL,
            revision INTEGER NOT NULL,
            document TEXT NOT NULL,
            PRIMARY KEY (organization, kind, name)
        ) STRICT;

        """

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

    /// `portion` is a packed `bandera.v1.WriteRequest` with `stage_changes`; a finished set has none.
    private static let changeSets = """
        CREATE TABLE change_sets (
            id INTEGER PRIMARY KEY,
            organization TEXT NOT NULL,
            home TEXT NOT NULL,
            state TEXT NOT NULL,
            author TEXT NOT NULL,
            revision INTEGER NOT NULL,
            document TEXT NOT NULL
        ) STRICT;
        CREATE TABLE change_set_portions (
            change_set INTEGER NOT NULL,
            first_part INTEGER NOT NULL,
            portion BLOB NOT NULL,
            PRIMARY KEY (change_set, first_part)
        ) STRICT;
        CREATE INDEX release_history_change_set
            ON release_history (id) WHERE kind = 'change_set' AND action = 'complete';

        """
}
