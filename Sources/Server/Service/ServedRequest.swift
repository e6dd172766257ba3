package import BanderaClientProtocol
package import BanderaTLS
package import BanderaWire
package import Events
package import FlagStore
package import Flags
package import Ledger
package import Notifications
package import PeerProtocol
package import Replica
package import TimeZones

/// A request that any node answers, whichever transport it came by.
///
/// To add one: declare the method in `proto/`, and say here what its answer is.
package protocol ServedRequest: JSONRequest where Answer: Sendable {
    /// Finds the answer, once the node knows what the request's `freshness` asks for.
    func answer(in context: ServiceContext) throws(Status) -> AnswerSource<Answer>
}

/// Where an answer comes from.
package enum AnswerSource<Answer: Sendable> {
    /// From the state: it is here.
    case state(Answer)
    /// From the state, but it takes some time: it is put together on another thread.
    case computed(for: String, @Sendable () throws(Status) -> Answer)
    /// From an organization's records, which are read on another thread, when they hold what the state
    /// does.
    case records(of: String, @Sendable (Ledger, Revision) throws(Status) -> Answer)
    /// From what this node knows of the others.
    case nodes((NodesReport) -> Answer)
    /// From what the node does for it.
    case node(NodeWork)
}

/// What a request has a node do.
package enum NodeWork: Sendable {
    /// Have a write committed. The bytes are the packed request, as they go into the log.
    ///
    /// The answer only lacks its revision.
    case write(WriteRequest, packed: [UInt8], answer: WriteResponse)
    /// Find out what a flag was, and then have it restored by this write.
    case restore(WriteRequest, @Sendable (Ledger) throws(Status) -> Flag)
    /// Run the Prometheus queries of this write, and then answer it.
    case checkQueries(WriteRequest, packed: [UInt8])
    /// Plan a change set, and have it committed.
    case changeSet(PlanningJob)
    /// Take a piece of a large request, or send a piece of its answer.
    case transfer(TransferRequest)
    /// Prepare further work for an organization on another thread.
    case prepare(for: String, @Sendable () throws(Status) -> NodeWork)
    /// The same on the thread for files, which can take seconds.
    case files(for: String, @Sendable () throws(Status) -> NodeWork)
    /// The same with an organization's records.
    case consult(for: String, @Sendable (Ledger) throws(Status) -> NodeWork)
    /// Send an answer that earlier work has found.
    case reply(any WireMessage & Sendable)
    /// Have the leader change the cluster.
    case administer(ClusterAction)
    /// Suffer a fault.
    case inject(InjectRequest)
    /// Start a copy of the record store.
    case startBackup
    /// Read a part of such a copy.
    case readBackup(ReadBackupRequest)
    /// Measure the data folder.
    case diskUse
    /// Send a test message to the notification channel with this name.
    case testChannel(String)
    /// The same for a channel of an organization.
    case testTenantChannel(TenantChannel)
    /// Count what an SDK reports.
    case count(UsageReport)
    /// Count what a relay passes on.
    case countRelayed(RelayedUsage)
    /// Take a relay's announcement, and tell it whom to accept.
    case syncRelay(RelaySyncRequest)
    /// Prepare further work with an organization's raw events, which are on all nodes or in an engine.
    case events(of: String, @Sendable (any EventSource) async throws(Status) -> NodeWork)
    /// Read the raw events on this node's disk.
    case localEvents(LocalEventsRequest)
    /// Store a one-time link to the panel for the caller.
    case createSignInLink
    /// Commit an account for the caller. The answer gets the revision and the panel's origin.
    case changeAccount(WriteRequest, @Sendable (Revision, String) -> any WireMessage & Sendable)
    /// Hold the call until a release reaches a state.
    case wait(ReleaseWaitRequest, milliseconds: Int64)
    /// Stop recording for a moment, so that all nodes can be compared at one revision.
    case holdRecords
    /// Digest what is recorded at a revision.
    case digestRecords(at: Revision)
}

/// What a node knows, and for whom it answers.
package struct ServiceContext {
    package let cluster: String
    /// The node that answers.
    package let local: Member
    private let shared: SharedStore
    /// What it has applied.
    package var store: FlagStore { _read { yield self.shared.store } }
    /// The cluster's time.
    package let now: Timestamp
    package let uptimeMilliseconds: UInt64
    package let caller: Caller
    /// The most bytes of an answer that the caller takes.
    package let answerBytesMax: Int
    /// The request as the caller packed it.
    package var packed: [UInt8] = []
    /// Whether the node is cut off from the cluster or behind it.
    package var isBehind = false
    /// Whether its flags may be old: it is behind, or cannot tell yet.
    package var isStale = false
    /// Regions whose clients use the nodes of another region.
    package var regionMap: [RegionMapping] = []
    /// The nodes of this node's group that are not members of its cluster.
    package var absentNodes: @Sendable () -> [AbsentNode] = { [] }
    /// Whether the caller has flags pushed from this node.
    package var isWatching = false
    /// The client certificate by which the call is made; `nil` without one.
    package var certificate: PeerCertificate?
    /// When the last certificate authority that the node trusts expires, and every certificate with it.
    package var authorityExpiresAt = Timestamp(milliseconds: 0)
    /// `nil` outside a running node.
    package var signals: (any SignalSource)?
    /// `nil` outside a running node.
    package var clientLevels: ClientLevels?
    /// The warnings about the Prometheus queries of a write; `nil` until they have run.
    package var queryWarnings: [Phrase]?
    /// `nil` outside a running node.
    package var channels: (any ChannelSource)?
    /// The fingerprints of the identity providers, by organization.
    package var providers: [String: String] = [:]
    /// The time zone with an IANA name; `nil` if the machine has none.
    package var timeZone: @Sendable (String) -> TimeZoneRules? = { _ in nil }
    /// Whether the node's configuration allows drills.
    package var allowsDrills = false
    /// Where the node stores raw events.
    package var eventStorage = SQLDialect.sqlite

    package init(
        cluster: String,
        local: Member,
        store: SharedStore,
        now: Timestamp,
        uptimeMilliseconds: UInt64,
        caller: Caller,
        answerBytesMax: Int
    ) {
        self.cluster = cluster
        self.local = local
        self.shared = store
        self.now = now
        self.uptimeMilliseconds = uptimeMilliseconds
        self.caller = caller
        self.answerBytesMax = answerBytesMax
    }
}

/// How the nodes are, as one of them sees it.
package struct NodesReport: Sendable {
    package let nodes: [NodeView]
    /// What this node has written to its log.
    package let log: LogWork
    /// The links that have been broken for some seconds.
    package let brokenLinks: [Connectivity.Link]
    /// The outage that this node sees, and that no leader has recorded yet.
    package var outage: Range<Int64>?
    package var pushes = PushHistory()

    package init(nodes: [NodeView], log: LogWork, brokenLinks: [Connectivity.Link] = []) {
        self.brokenLinks = brokenLinks
        self.nodes = nodes
        self.log = log
    }
}

/// What a node has written to its log since it started.
package struct LogWork: Hashable, Sendable {
    /// Each is one write and one `fdatasync`.
    package var appends: UInt64 = 0
    /// All that was in them.
    package var entries: UInt64 = 0

    package init() {}
}
