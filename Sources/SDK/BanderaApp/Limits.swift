/// The bounds of all inputs, queues and waits.
enum Limits {
    /// One event, one response, and the cache file.
    static let messageBytesMax = 16 << 20
    /// The estimated memory of one user's values.
    static let valuesBytesMax = 32 << 20
    static let unreadBytesMax = 32 << 20
    static let unreadChunksMax = 2048
    static let problemBytesMax = 16 << 10
    static let depthMax = 80

    static let reportsMax = 100
    static let reportRowsMax = 200
    static let reportEventBytesMax = 16_000
    static let reportCountsMax = 1_000_000
    static let nameBytesMax = 1024
    static let metadataBytesMax = 4096
    static let metadataDepthMax = 8

    /// Nodes send an event every 10 seconds.
    static let silence = Duration.seconds(25)
    static let timeoutMax = Duration.seconds(60)
    static let firstPause = Duration.milliseconds(500)
    static let pauseMax = Duration.seconds(15)
    static let pauseAfterRejection = Duration.seconds(60)
    static let firstReport = Duration.seconds(1)
    static let reportInterval = Duration.seconds(5)
    /// A repeated report gets longer, for slow networks.
    static let retryTimeout = Duration.seconds(10)
}
