/// The limits for what the program reads and shows.
enum ProgramLimits {
    /// The default and the longest timeout of `release wait`, and the time between its requests.
    static let releaseWait = Duration.seconds(3_600)
    static let releaseWaitMax = Duration.seconds(30 * 86_400)
    static let releaseWaitInterval = Duration.milliseconds(500)
    static let releaseWaitFiguresInterval = Duration.seconds(30)
    /// Bytes of differences in Markdown, and characters of a line: GitHub's comments have 65,536.
    static let markdownBytesMax = 55_000
    static let markdownLineMax = 1_000
    /// Bytes of history after which `history prune --archive` starts a new file.
    static let archiveBytes = 16 << 20
    /// Changes that 'apply' sends before the first of them is acknowledged.
    static let changesInFlightMax = 128
    /// Changes that 'apply' prints in full without --verbose.
    static let changesPrintedMax = 100
    /// Objects that a question before archiving and removing lists.
    static let removalsListedMax = 50
    /// Attempts of a change that others are faster with.
    static let attemptsMax = 20
    /// Rows in one request when a command reads all of them.
    static let pageRows: UInt32 = 1_000
    /// Milliseconds that 'cluster status' waits for the certificate of a node.
    static let certificateTimeout: Int64 = 1_000
    /// How long the nodes of a cluster are remembered between commands, and the size of that file.
    static let nodeMemoryMilliseconds: Int64 = 3_600_000
    static let nodeMemoryBytesMax = 1 << 20
    /// How long a write session is kept for the next command: half of the time after which it expires.
    static let sessionMemoryMilliseconds: UInt64 = 1_800_000
    /// The time between two requests of 'history export --follow'.
    static let historyInterval = Duration.seconds(1)
    /// How many milliseconds before its end the program says that a token expires.
    static let expiryNotice: Int64 = 14 * 86_400_000
}
