internal import BanderaClientProtocol
internal import FlagStore
package import Flags
internal import Logging
package import Service
package import Synchronization
package import WebClient

/// Sends the notifications of a node, outside the path of writes.
///
/// Each channel has its own task, which gets the latest observation whenever it is idle. A slow receiver
/// therefore delays no other channel.
package final class NotificationsFeature: Feature {
    /// The troubles of a node that only it can see.
    package struct LocalHealth: Sendable {
        package var expiringCertificates: [NodeIncident] = []
        package var isBackupFailing = false

        package init() {}
    }

    private typealias Observations = AsyncStream<ClusterObservation>

    /// The operator's settings, which can be reloaded.
    package let settings: Mutex<NotificationSettings>
    let web: WebSenderFactory
    /// The URL of an event's page in the panel.
    let link: @Sendable (NotificationEvent) -> String?
    let localHealth: @Sendable () -> LocalHealth
    let metrics = NotificationMetrics()
    private let tests = ChannelTests()

    package init(
        _ settings: NotificationSettings,
        web: @escaping WebSenderFactory,
        link: @escaping @Sendable (NotificationEvent) -> String?,
        localHealth: @escaping @Sendable () -> LocalHealth
    ) {
        self.settings = Mutex(settings)
        self.web = web
        self.link = link
        self.localHealth = localHealth
    }

    package func addMethods(to methods: inout MethodTable) {
        methods.add(NotificationsRequest.self) { try await $0.answer(in: $1, self) }
        methods.add(ChannelsRequest.self) { try $0.answer(in: $1, self.tenants) }
        methods.add(PutChannelRequest.self) { try await $0.answer(in: $1, self.tenants) }
        methods.add(RemoveChannelRequest.self)
        methods.add(TestNotificationRequest.self, readsState: false) {
            try await self.tests.answer($0, in: $1, self)
        }
        methods.add(TestChannelRequest.self, readsState: false) {
            try await self.tests.answer($0, in: $1, self)
        }
    }

    package func addMetrics(to text: inout PrometheusText, now: Timestamp) {
        self.metrics.add(to: &text, now: now)
    }

    package func run(on host: any FeatureHost) async {
        try? await host.runtime.inBackground {
            await self.deliver(on: NotificationHost(feature: self, base: host))
        }
    }

    private func deliver(on host: NotificationHost) async {
        await withDiscardingTaskGroup { group in
            let incidents = Observations.makeStream(bufferingPolicy: .bufferingNewest(1))
            group.addTask { await self.replicateChanges(incidents.stream, host) }

            let tenants = Observations.makeStream(bufferingPolicy: .bufferingNewest(1))
            group.addTask { await TenantDispatcher.run(tenants.stream, on: host) }
            var workers: [String: Observations.Continuation] = [:]
            repeat {
                guard let observation = await host.observe() else { continue }
                self.metrics.observe(observation)
                incidents.continuation.yield(observation)
                tenants.continuation.yield(observation)
                for name in workers.keys where observation.settings[name] == nil {
                    workers.removeValue(forKey: name)?.finish()
                }
                for channel in observation.settings.channels where workers[channel.name] == nil {
                    let (stream, continuation) = Observations.makeStream(
                        bufferingPolicy: .bufferingNewest(1)
                    )
                    workers[channel.name] = continuation
                    group.addTask {
                        var worker = ChannelWorker(channel, host: host)
                        for await observation in stream { await worker.work(observation) }
                    }
                }
                for worker in workers.values { worker.yield(observation) }
            } while await host.base.runtime.tick(every: .milliseconds(NotificationLimits.interval))
        }
    }

    private func replicateChanges(_ observations: Observations, _ host: NotificationHost) async {
        var health = IncidentDebounce()
        var backups = IncidentDebounce()
        var missing: [String] = []
        for await observation in observations {
            let changes = observation.changes(&health) + observation.backupChanges(&backups)
            for change in changes { guard await host.write(change) else { break } }
            guard changes.isEmpty, observation.missingChannels != missing else { continue }
            missing = observation.missingChannels
            guard !missing.isEmpty else { continue }
            host.node.logger.warning(
                "other nodes have notification channels that this node lacks",
                metadata: ["channels": "\(missing.joined(separator: ","))"]
            )
        }
    }

}

extension NotificationsFeature {
    /// The operator's settings for the channels of organizations.
    var tenants: TenantSettings { self.settings.withLock { $0.tenants } }

    /// Probable mistakes in the settings of one channel, or of all.
    func warnings(in store: FlagStore, about name: String?) -> [String] {
        let channels = self.settings.withLock { $0.channels }.filter {
            name == nil || $0.name == name
        }
        guard !channels.isEmpty else { return [] }
        let known = Set(
            store.organizations.map(\.id)
                + store.environments().flatMap { EventFilter.scopes(of: $0.id) }
        )
        return channels.compactMap { channel in
            guard let unknown = channel.filter.scope?.subtracting(known), !unknown.isEmpty else {
                return nil
            }
            return "channel \(channel.name): no organization or environment matches the scope "
                + unknown.sorted().joined(separator: ", ")
        }
    }
}

extension ClusterObservation {
    /// The channels that only other nodes have.
    var missingChannels: [String] {
        self.state.channels.map(\.name).filter { self.settings[$0] == nil }
    }
}
