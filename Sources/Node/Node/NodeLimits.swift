internal import Ledger
package import NIOCore
internal import Replica

/// Every bound of the node's shell, in one place; the replica's are in `ReplicaLimits`.
package enum NodeLimits {
    /// Clients that one listener serves at once.
    package static let clientConnectionsMax = 50_000
    /// Connections from other nodes: two per peer while one replaces the other.
    static let peerConnectionsMax = 256
    /// The configuration file's size.
    package static let configurationBytesMax = 1 << 20
    /// Entries of `region_map`, and bytes of each name in it.
    static let mappedRegionsMax = 256
    static let regionBytesMax = 64
    /// The longest lease without `timing`: nobody is elected while it lasts.
    static let leaseMillisecondsMax: UInt64 = 3_000
    static let membersMax = 64
    /// How much of the log is read at once when a node starts.
    static let recoveryReadBytesMax = 8 << 20
    /// How often, and after which pause, a node that was away listens again on a port that is taken.
    static let listenAttemptsMax = 240
    static let listenRetryMilliseconds: Int64 = 250
    /// The application protocols of the two ports (ALPN).
    static let peerProtocol = "bandera-peer/1"
    static let clientProtocol = "bandera/1"
    /// What HTTP clients are offered, best first.
    package static let webProtocols = ["h2", "http/1.1"]
    /// Waits between dials of a peer that does not answer: doubled from the first to the last.
    ///
    /// The first is longer than an election: who lost the leader has better to do. A peer that comes
    /// back dials by itself, and is then dialled at once.
    static let redialMillisecondsMin: Int64 = 50
    static let redialMillisecondsMax: Int64 = 500
    /// How long one address of a peer may take to connect: the next one waits meanwhile.
    static let peerConnectTimeout = TimeAmount.seconds(2)
    /// Different causes of one trouble that are logged until all is well again.
    static let causesLoggedMax = 8
    /// How often it is looked whether the files of the certificate have changed.
    package static let certificateInterval = TimeAmount.seconds(2)
    /// Warnings about slow and failed requests that a node logs in one second.
    static let requestWarningsPerSecondMax = 10
    /// Bytes of a request's path in the log.
    static let loggedPathBytesMax = 200
    /// How often the last use of tokens is replicated.
    static let tokenUseInterval = TimeAmount.seconds(5)
    /// How long another node has for a call, such as one page of its raw events.
    static let peerCallTimeout = TimeAmount.seconds(30)
    /// How long short calls to another node share a connection; the next one has the current certificates.
    static let peerConnectionLifetime = TimeAmount.minutes(1)
    /// The calls of one loop that wait for the server to catch up, and for how long.
    static let catchUpCallsMax = 1_024
    static let catchUpTimeout = TimeAmount.seconds(2)
    /// How often it is looked whether an urgent change was acknowledged by all who watch.
    package static let deliveryInterval = TimeAmount.milliseconds(250)
    /// The clients of a node that is behind go elsewhere within this time, not all at once.
    package static let behindRetryMilliseconds: UInt32 = 1_000
    /// How often a watch without changes is told how far the log has got.
    package static let bookmarkInterval = TimeAmount.seconds(10)
    /// How often subscribers are notified without a write.
    static let subscriberInterval = TimeAmount.seconds(2)
    /// How often the held announcements of relays are checked for their deadline.
    package static let heldSyncInterval = TimeAmount.milliseconds(250)
    /// How long something long rests between two of its parts, so that the loop reads its sockets.
    static let turnPause = TimeAmount.microseconds(20)
    /// Watches whose right is checked before other calls are served.
    static let watchChecksMax = 256
    /// A client loop that has not run for longer was frozen, and how often it checks that.
    static let freezeMin = TimeAmount.seconds(2)
    package static let stalenessInterval = TimeAmount.milliseconds(100)
    /// For how long after a start or a freeze calls wait for the server to find its cluster, and how often they check.
    static let confirmationMax = TimeAmount.seconds(3)
    static let confirmationPause = TimeAmount.milliseconds(5)
    /// The least time between two observations of the uptime.
    static let uptimeMilliseconds: UInt64 = 50
    /// The time between two writes of the `UptimeFile`, and between two counts of watches and pushes.
    static let activityMilliseconds: UInt64 = 1_000
    /// How often the round trip to each peer is measured.
    static let probeInterval = TimeAmount.milliseconds(
        Int64(ReplicaLimits.probeIntervalMilliseconds)
    )
    /// How long a connection to a peer has held when it counts as accepted.
    static let peerHeldMin = TimeAmount.seconds(1)
    /// A client loop is woken for this many changes even if nobody there waits for them.
    static let mailboxChangesMax = 1_024
    /// The record store is given work once this much has gathered, or after this long, or when
    /// somebody wants to read it: what changes often meanwhile is written once.
    static let recordLotMax = 4_096
    static let recordLotInterval = TimeAmount.milliseconds(250)
    /// Fewer rows than this wait for later lots, for at most this long or until somebody reads.
    ///
    /// Even a transaction of one write changes about 150 kB of pages.
    static let recordRowsMin = 500
    static let recordDelayMax = TimeAmount.seconds(5)
    /// The smallest frame that holds any event of a watch: the largest segment and some more.
    static let watchFrameBytesMin: UInt32 = 1 << 20
    /// A peer whose connection is silent for longer is taken for gone when it connects again.
    static let peerSilenceMax = TimeAmount.milliseconds(750)
    /// What is joined into one append of the log, well within what the log takes at once.
    static let appendEntriesMax = 32_768
    static let appendBytesMax = 32 << 20
    /// How often a write is tried again while the disk is full or another program locks the file.
    static let writeRetryInterval = TimeAmount.milliseconds(250)
    /// How long open calls get when the node stops.
    package static let drainTimeout = TimeAmount.seconds(2)
    /// What an END frame holds besides the answer.
    static let answerOverheadBytesMax = 64
    /// Threads that read the record store: the recording one needs one of its readers too.
    static let recordReaders = LedgerLimits().readersMax - 1
    /// The bytes that a piece of an answer needs beside its data.
    static let transferOverheadBytes = 64
    /// The data of such a piece, which an event loop copies several times.
    static let transferPieceBytesMax = 2 << 20
    /// Reads for charts, and updates of open pages, that one organization runs at once: a reader
    /// stays free for others.
    static let pageReadsPerOrganizationMax = max(1, Self.recordReaders - 1)
    /// Organizations whose change sets are planned at once.
    static let planners = 4
    /// How long a comparison of nodes may hold this node's recording.
    static let recordHoldTimeout = Duration.seconds(10)
    /// Comparisons that hold it at one time.
    static let recordHoldsMax = 16
    /// The slowest rate at which snapshots may be sent: a slower one never ends.
    static let snapshotBytesPerSecondMin: UInt64 = 64 << 10
    /// Batches that a node may send on the call that another one opened, before it is granted more.
    static let answerCredit: UInt32 = 64
    /// How long a node that stops waits for its successor, beyond what the replica allows itself.
    static let stopReserve = TimeAmount.milliseconds(500)
    /// How long the oldest write to the log may take before a leader gives up leadership.
    static let storageStallMilliseconds: UInt64 = 5_000
    /// How often the `ThreadWatch` pings each thread.
    static let threadPingInterval = Duration.milliseconds(250)
    /// A thread that takes this long to answer a ping has stalled.
    static let threadStallMin = Duration.seconds(1)
    /// How often the `CapacityWatch` reads the node's memory, and counts further rows of the record store.
    static let capacityInterval = Duration.seconds(1)
    /// The size of those rows: about 20 ms of work.
    static let diskCountBytes = 4 << 20
    /// The pause between two counts of all rows, by the cluster's time.
    static let diskRecountMilliseconds: Int64 = 300_000
    /// How often it adds up the budgets, and measures the record store as a whole.
    static let capacitySurveyInterval = Duration.seconds(60)
    /// How long a scrape waits for other threads: half of the default timeout of Prometheus.
    static let scrapeTimeout = TimeAmount.seconds(5)
    /// How long another node may take over an evaluation before it is made here.
    static let routeTimeoutMillisecondsMax: UInt32 = 2_000
}
