internal import Accounts
internal import Changes
internal import Flags
internal import Insights
internal import Measurement
internal import Notifications
internal import Operations
internal import Panel
internal import PeerProtocol
internal import Raft
internal import Relaying
internal import Service
internal import Subscribers
internal import Synchronization

/// The features of a node.
///
/// A feature only has to be in `all`. It has a property if a door or a hot path calls it directly.
final class NodeFeatures: Sendable {
    let accounts: AccountsFeature
    let changes: ChangesFeature
    let measurement: MeasurementFeature
    let notifications: NotificationsFeature
    let subscribers: SubscribersFeature
    let relays = RelayRegistry()
    let admission = GrowthAdmission()
    let threadWatch: ThreadWatch
    let all: [any Feature]
    let methods: MethodTable

    init(
        _ start: NodeStart,
        _ threads: NodeThreads,
        _ certificates: NodeCertificates,
        _ network: any PeerNetwork
    ) {
        let configuration = start.configuration
        let environment = start.environment
        let loopCount = max(1, configuration.clientThreads)
        let group = GroupWatch(configuration, logger: start.logger)

        self.accounts = AccountsFeature(
            origin: configuration.web?.origin(of: configuration.local) ?? ""
        )
        self.subscribers = SubscribersFeature(
            directory: SubscriberDirectory(
                node: configuration.node.rawValue,
                region: configuration.local.region
            ),
            peers: Peers { await network.call($0, $1, at: $2) },
            startedAt: environment.runtime.uptime
        )
        self.measurement = MeasurementFeature(
            usage: UsageCounter(
                node: configuration.node.rawValue,
                region: configuration.local.region,
                loopCount: loopCount,
                keeper: threads.events.keeper,
                reads: self.subscribers.reads,
                admission: self.admission
            ),
            events: threads.events,
            signals: SignalCollector(
                servers: configuration.prometheus,
                on: environment.runtime,
                web: environment.web
            )
        )
        self.changes = ChangesFeature(measurement: self.measurement, clientThreads: loopCount) {
            certificates.authorityExpiresAt
        }
        self.notifications = NotificationsFeature(configuration.notifications, web: environment.web)
        { event in
            guard let origin = configuration.web?.url else { return nil }
            return event.panelPath.map { origin + $0 }
        } localHealth: {
            var health = NotificationsFeature.LocalHealth()
            health.expiringCertificates = certificates.expiring(
                on: configuration.node,
                now: start.time.now
            )
            health.isBackupFailing = start.metrics.backups.withLock { $0?.isFailing ?? false }
            return health
        }
        self.threadWatch = ThreadWatch(
            threads.watched,
            on: environment.runtime,
            logger: start.logger
        )
        self.all = [
            FlagsFeature(),
            InsightsFeature(),
            self.accounts,
            self.changes,
            self.measurement,
            self.notifications,
            RelayingFeature(registry: self.relays),
            self.subscribers,
            OperationsFeature(
                regionMap: configuration.regionMap,
                startedAt: environment.runtime.uptime
            ) { group.absent },
            StorageFeature(
                folder: configuration.data,
                ledger: threads.ledger,
                copier: threads.backups
            ),
            DrillsFeature(faults: start.drills),
            group,
            self.threadWatch,
            CapacityWatch(self.admission, memory: environment.memory),
        ]
        self.methods = MethodTable(self.all)
    }
}

extension NotificationEvent {
    /// The path of the event's page in the panel.
    fileprivate var panelPath: String? {
        if let set = self.changeSet, set.count > 1, let place = self.flag?.environment {
            return PanelAddress.link(toRevisions: set.revisions, in: place)
        }
        return switch self.subject {
        case .alert(let alert): PanelAddress.link(to: alert)
        case .approval(let approval):
            PanelAddress.link(
                toProposal: approval.proposal,
                flag: self.flag?.key ?? "",
                in: approval.environment
            )
        case .flag(let environment, let key, _): PanelAddress.link(toFlag: key, in: environment)
        case .incident, .test: nil
        }
    }
}
