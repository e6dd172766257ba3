internal import BanderaClientProtocol
internal import Events
internal import FlagStore
internal import Flags
internal import Logging
internal import Service
internal import Synchronization

/// The background work on a node's raw events; no part waits for another.
extension EventService {
    /// The parts that can warn.
    enum Duty { case delivery, deletions, sweep }

    static let interval = Duration.seconds(1)

    /// Works until the task is cancelled.
    func run(on host: any FeatureHost) async {
        await withDiscardingTaskGroup { group in
            if let engine = self.keeper.settings.engine {
                group.addTask {
                    await EngineDelivery(events: self, engine: engine, host: host).run()
                }
                group.addTask {
                    await EngineDeletions(events: self, engine: engine, host: host).run()
                }
            }
            group.addTask { await Custodian(events: self, host: host).run() }
            while !Task.isCancelled, let store = try? await host.state() {
                let now = host.now
                _ = try? await self.keeper.withFile(following: store) { file, policies in
                    try file.maintain(policies, store, now: now)
                }
                self.tallies.expire()
                try? await host.runtime.sleep(for: Self.interval)
            }
        }
    }

    /// Replaces a duty's warnings in the cluster's health, and logs the details of new ones.
    func warn(_ warnings: [EngineWarning: String?], of duty: Duty, on host: any FeatureHost) {
        let current = warnings.compactMapValues(\.self)
        let old = self.keeper.metrics.withLock { $0.warnings.updateValue(current, forKey: duty) }
        for (warning, details) in current where old?[warning] != details {
            host.node.logger.warning(
                "the event engine needs attention",
                metadata: ["problem": "\(details)"]
            )
        }
    }
}
