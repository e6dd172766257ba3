/// The bounds and intervals of the list of subscribers.
package enum SubscriberLimits {
    /// An application, a host or a flag's key.
    static let textBytesMax = 128
    static let idBytesMax = 16
    /// The rows of one roster: single subscribers, and groups for the rest, so that it fits into one request.
    static let singleRowsMax = 1_000
    static let groupRowsMax = 100
    /// The subscribers that have left one server: in an environment, and in all.
    static let departedMax = 500
    static let departedTotalMax = 100_000
    /// The rows that a server keeps of other servers: for an organization, and for all.
    static let keptRowsMax = 60_000
    static let keptRowsTotalMax = 300_000
    /// The rows of a list.
    static let listedMax = 2_000
    /// The lists of one organization that a node makes at once.
    static let pollsMax = 64
    /// The acknowledgements on their way to other nodes; they leave calls of the connection for lists.
    static let forwardsMax = 512
    static let forwardsTotalMax = 896
    /// The rosters in a request to another node, and in a response.
    static let requestBytesMax = 900 << 10
    static let responseBytesMax = 8 << 20

    /// How long a subscriber that has left, or the roster of a silent server, is remembered.
    static let memoryMilliseconds: Int64 = 600_000
    /// Three missed signs of life.
    static let silenceMilliseconds: Int64 = 90_000
    /// How long clients of an unreachable node can be live: it must notice, they must, and their flags must age.
    static let leaseMilliseconds: UInt64 = 30_000
    /// The age at which an unchanged roster is sent again.
    static let refreshMilliseconds: Int64 = 30_000
    /// How often a node sends the rosters that have changed.
    static let shareInterval = Duration.milliseconds(500)
    /// How often a node that has started tries to ask another for its rosters.
    static let greetingsMax = 20
    /// How often a server forgets what is too old.
    package static let upkeepInterval = Duration.seconds(10)
    /// How long a node waits for another, and for one that consensus does not reach.
    static let callTimeout = Duration.seconds(3)
    static let unreachableTimeout = Duration.milliseconds(500)

    /// The reads of an organization and of all, the failures of an environment, and the rows of a list.
    static let readsMax = 20_000
    static let readsTotalMax = 300_000
    static let failuresMax = 500
    static let listedReadsMax = 1_000
    static let readMemoryMilliseconds: Int64 = 86_400_000
    /// The reports that a node recognizes when they are repeated.
    static let recentReportsMax = 50_000
}
