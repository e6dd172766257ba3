internal import BanderaClientProtocol
internal import BanderaWire
internal import Doors
internal import FlagStore
internal import Flags
internal import Logging
internal import Notifications
internal import Service
internal import Synchronization

/// Sends the notifications of a node, outside the path of writes.
///
/// Each channel has its own task, which gets the latest observation whenever it is idle. A slow receiver
/// therefore delays no other channel.
final class Notifier: Sendable {
    /// The channel of a test message.
    enum TestTarget: Sendable {
        case configured(ChannelSettings)
        case tenant(TenantChannel)
    }

    private typealias Test = (target: TestTarget, answer: AwaitedAnswer<NotificationDelivery>)
    private typealias Observations = AsyncStream<ClusterObservation>

    let settings: Mutex<NotificationSettings>
    let metrics = NotificationMetrics()
    /// Limits the tests that run at the same time.
    let testCalls = WaitingCalls()
    let tenantTestCalls = WaitingCalls()
    let tenantTestRate = ChannelTestRate()
    private let tests = AsyncStream<Test>.makeStream()

    init(_ settings: NotificationSettings) { self.settings = Mutex(settings) }

    /// Sends a test message, and answers with the result.
    func test(_ target: TestTarget, _ answer: AwaitedAnswer<NotificationDelivery>) {
        guard case .terminated = self.tests.continuation.yield((target, answer)) else { return }
        answer.fulfil { () throws(Status) in throw .answersStopped }
    }

    /// Works until the task is cancelled.
    func run(on host: NotificationHost) async {
        await withDiscardingTaskGroup { group in
            let incidents = Observations.makeStream(bufferingPolicy: .bufferingNewest(1))
            group.addTask { await self.replicateChanges(incidents.stream, host) }
            group.addTask { await self.runTests(host) }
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
            } while (try? await Task.sleep(for: .milliseconds(NotificationLimits.interval))) != nil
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

    private func runTests(_ host: NotificationHost) async {
        await withDiscardingTaskGroup { group in
            for await (target, answer) in self.tests.stream {
                group.addTask { await self.runTest(target, answer, host) }
            }
        }
    }

    private func runTest(
        _ target: TestTarget,
        _ answer: AwaitedAnswer<NotificationDelivery>,
        _ host: NotificationHost
    ) async {
        let id = "test-\(String(UInt64.random(in: 0...UInt64.max), radix: 16))"
        let batch = EventBatch(NotificationEvent(id: id, .test(node: host.id), at: host.now))
        func result(_ failure: DeliveryFailure?, of name: String) -> NotificationProgress {
            let delivery = batch.delivery(to: name, from: host.id, failure: failure, now: host.now)
            return NotificationProgress(channel: name, cursor: 0, deliveries: [delivery])
        }
        switch target {
        case .configured(let channel):
            let progress = result(await host.send(batch, to: channel), of: channel.name)
            host.report(progress.deliveries[0])
            answer.fulfil { progress.deliveries[0] }
            _ = await host.write(.progress(progress))
        case .tenant(let channel):
            let progress = result(await host.send(batch, to: channel), of: channel.name)
            host.serving(channel.organization).report(progress.deliveries[0])
            // The second write follows a conflict with a delivery.
            if await !host.write(progress, of: channel) {
                _ = await host.write(progress, of: channel)
            }
            answer.fulfil { progress.deliveries[0] }
        }
    }
}

extension Notifier: ChannelSource {
    var tenants: TenantSettings { self.settings.withLock { $0.tenants } }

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
