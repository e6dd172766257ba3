internal import Flags
internal import Service

extension UsageCounter {
    /// Writes the counts to the log until the task is cancelled.
    func replicate(on host: any FeatureHost) async {
        let usage = MeasurementLimits.usageInterval
        // The nodes of a cluster that was started at once report at different times.
        var usageDue = host.runtime.uptime + usage * Double.random(in: 0..<1)
        var catchUpDue = usageDue
        await withDiscardingTaskGroup { group in
            await host.runtime.every(MeasurementLimits.observationInterval) {
                let now = host.runtime.uptime
                let isDue = now >= usageDue || self.isPressing || self.isBehind && now >= catchUpDue
                if now >= usageDue { usageDue += usage * (Int((now - usageDue) / usage) + 1) }
                if isDue { catchUpDue = now + MeasurementLimits.usageBehindInterval }
                // Events become due also while a batch waits for its commit.
                group.addTask { await self.post(isDue ? .usage : .observations, on: host) }
            }
        }
    }

    /// Writes everything that was counted; gives up after a moment, or when the log takes nothing.
    func flush(to host: any FeatureHost) async {
        try? await host.runtime.within(MeasurementLimits.flushTimeout) {
            while !self.isEmpty, await self.post(.usage, on: host) {
                // The answer to an earlier batch may be outstanding.
                try await host.runtime.sleep(for: .milliseconds(1))
            }
        }
        self.abandon()
    }

    /// Writes the batches that are due; returns `false` if one was not logged.
    @discardableResult
    private func post(_ occasion: UsagePosting.Occasion, on host: any FeatureHost) async -> Bool {
        var occasion = occasion
        repeat {
            guard let store = try? await host.state() else { return false }
            guard let write = self.next(occasion, store, now: host.now) else { return true }
            let result = await Result(awaiting: { try await host.commit(write) })
            self.answered(result)
            guard case .success = result else { return false }
            occasion = .backlog
        } while self.hasBacklog
        return true
    }
}
