internal import Administration
internal import BanderaClientProtocol
internal import Drills
internal import Flags

/// Rolls a flag back again and again, and records how long it takes until a subscriber has each rollback.
struct RollbackProbe: Sendable {
    private static let key = FlagKey("harmful")

    let client: AdministrationClient
    let environment: EnvironmentID
    let recorder: DrillRecorder
    /// Whether the greedy tenant sends change sets at the moment.
    let isBesideSets: @Sendable () -> Bool

    /// Creates the environment and the flag.
    func prepare() async throws {
        let environment = Environment(id: self.environment, name: self.environment.environment)
        _ = try await self.client.write(.putEnvironment(environment))
        _ = try await self.client.write(
            .createFlag(self.environment, FlagDefinition(key: Self.key))
        )
    }

    /// Runs until its task is cancelled.
    func run() async {
        var begunAt: UInt64?
        while !Task.isCancelled {
            // After a failure, the wait of the same rollback goes on.
            try? await self.rollBack(&begunAt)
            try? await Task.sleep(for: DrillRunLimits.rollbackInterval)
        }
        self.record(&begunAt)
    }

    private func rollBack(_ begunAt: inout UInt64?) async throws {
        var messages = try await self.client.watch(WatchRequest(environment: self.environment))
            .makeAsyncIterator()
        var besideSets = 0
        while true {
            begunAt = begunAt ?? DrillRecorder.now
            let revision = try await self.client.write(
                .emergencyRollback(self.environment, Self.key)
            )
            var reached = Revision.zero
            while reached < revision {
                guard let message = try await messages.next() else { return }
                reached = message.event.reached ?? reached
            }
            self.record(&begunAt)
            besideSets = self.isBesideSets() ? besideSets + 1 : 0
            try await Task.sleep(for: Self.pause(after: besideSets))
        }
    }

    /// A rollback interrupts a set, so they come in bursts; pauses of different lengths meet each phase of a set.
    private static func pause(after count: Int) -> Duration {
        guard count > 0, count.isMultiple(of: DrillRunLimits.rollbacksPerBurst) else {
            return DrillRunLimits.rollbackInterval
        }
        return DrillRunLimits.burstPauseMax * Double.random(in: 0.2...1)
    }

    private func record(_ begunAt: inout UInt64?) {
        guard let start = begunAt.take() else { return }
        self.recorder.record { $0.rollbacks.append(start...$1) }
    }
}
