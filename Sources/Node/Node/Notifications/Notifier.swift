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
    private typealias Test = (channel: ChannelSettings, answer: AwaitedAnswer<NotificationDelivery>)
    private typealias Observations = AsyncStream<ClusterObservation>

    let settings: Mutex<NotificationSettings>
    let metrics = NotificationMetrics()
    /// Limits the tests that run at the same time.
    let testCalls = WaitingCalls()
    private let tests = AsyncStream<Test>.makeStream()

    init(_ settings: NotificationSettings) { self.settings = Mutex(settings) }

    /// Sends a test message, and answers with the result.
    func test(_ channel: ChannelSettings, _ answer: AwaitedAnswer<NotificationDelivery>) {
        guard case .terminated = self.tests.continuation.yield((channel, answer)) else { return }
        answer.fulfil { () throws(Status) in throw .answersStopped }
    }

    /// Works until the task is cancelled.
    func run(on host: NotificationHost) async {
        await withDiscardingTaskGroup { group in
            let incidents = Observations.makeStream(bufferingPolicy: .bufferingNewest(1))
            group.addTask { await self.replicateChanges(incidents.stream, host) }
            group.addTask { await self.runTests(host) }
            var workers: [String: Observations.Continuation] = [:]
            repeat {
                guard let observation = await host.observe() else { continue }
                self.metrics.observe(observation)
                incidents.continuation.yield(observation)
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
            for await (channel, answer) in self.tests.stream {
                group.addTask {
                    let id = "test-\(String(UInt64.random(in: 0...UInt64.max), radix: 16))"
                    let batch = EventBatch(
                        NotificationEvent(id: id, .test(node: host.id), at: host.now)
                    )
                    let failure = await host.send(batch, to: channel)
                    let delivery = batch.delivery(
                        to: channel.name,
                        from: host.id,
                        failure: failure,
                        now: host.now
                    )
                    host.report(delivery)
                    answer.fulfil { delivery }
                    _ = await host.write(
                        .progress(
                            NotificationProgress(
                                channel: channel.name,
                                cursor: 0,
                                deliveries: [delivery]
                            )
                        )
                    )
                }
            }
        }
    }
}

extension Notifier: ChannelSource {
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
