internal import Administration
internal import BanderaClientProtocol
internal import Flags

/// Rolls a flag back again and again, and compares whom the cluster reports as reached with the applications themselves.
struct ReachProbe: Sendable {
    private static let key = FlagKey("harmful")

    let client: AdministrationClient
    let environment: EnvironmentID
    let applications: Applications

    /// Runs until its task is cancelled, and returns the number of wrong reports; `nil` without a rollback.
    func run() async -> Int? {
        _ = try? await self.client.write(
            .createFlag(self.environment, FlagDefinition(key: Self.key))
        )
        // Unstructured, so that the rollbacks under way are judged to their end.
        var verdicts: [Task<Bool, Never>] = []
        while (try? await Task.sleep(for: DrillRunLimits.reachInterval)) != nil {
            guard
                let revision = try? await self.client.write(
                    .emergencyRollback(self.environment, Self.key)
                )
            else { continue }
            verdicts.append(Task { await self.isReportedRightly(revision) })
        }
        var wrong = 0
        for verdict in verdicts where await !verdict.value { wrong += 1 }
        return verdicts.isEmpty ? nil : wrong
    }

    /// A success must name every live application that lacks the revision, and a failure needs one that lacks it.
    private func isReportedRightly(_ revision: Revision) async -> Bool {
        let request = SubscribersRequest(environment: self.environment, lacking: revision)
        let start = ContinuousClock.now
        while ContinuousClock.now - start < DrillRunLimits.reachTimeout {
            if let report = try? await self.client.call(request), report.isComplete {
                let named = Set(report.subscribers.map(\.application))
                return self.applications.lacking(revision).allSatisfy {
                    !$0.isLive || named.contains($0.name)
                }
            }
            try? await Task.sleep(
                for: max(DrillRunLimits.rollbackInterval, (ContinuousClock.now - start) / 4)
            )
        }
        return !self.applications.lacking(revision).isEmpty
    }
}
