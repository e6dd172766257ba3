internal import BanderaClientProtocol
internal import Flags
internal import Gateway
internal import Logging
internal import NIOCore
internal import Panel
internal import PeerProtocol
internal import Raft
internal import Replica
internal import Service

extension ClientLoop {
    /// The parts of a node that all its client loops share.
    struct Surroundings: Sendable {
        let cluster: String
        let local: Member
        let incarnation: UInt64
        let access: AccessPolicy
        let web: NodeConfiguration.Web?
        let regionMap: [RegionMapping]
        let requestLog: RequestLog
        let signIn: SignInSettings
        let signInRate = SignInRateLimit()
        let guesses = GuessLimit()
        let certificates: NodeCertificates
        let ledger: LedgerThread
        let answers: AnswerThread
        let planners: PlanningThreads
        let downloads: BackupDownloads
        let transfers = Transfers()
        let usage: UsageCounter
        let events: EventThreads
        let notifier: Notifier
        let signals: SignalCollector
        let group: GroupWatch?
        let watches: WatchCounts
        let streams: SDKStreams
        let relays: RelayRegistry
        let metrics: NodeMetrics
        let dataFolder: String
        let time: ClusterTime
        let startedAt: NIODeadline
        let drills: DrillFaults?
        let drillReports: DrillFolder?
        let pageReads = TenantTurns(atOnce: NodeLimits.pageReadsPerOrganizationMax)
        let pageUpdates = TenantTurns(atOnce: NodeLimits.pageReadsPerOrganizationMax)
        /// Hands requests to the consensus loop.
        let ask: @Sendable ([ConsensusRequest]) -> Void
        let logger: Logger

        var clientLevels: ClientLevels { self.relays.levels }
    }
}
