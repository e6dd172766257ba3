import FlagStore
import Flags
import Testing

/// Organizations that take all the experiments and units they can get.
struct SharedLimitTests {
    /// Lets each organization in turn start an experiment with 50 users; returns the units that each gets.
    private func units(isCurrent: Bool, _ change: (inout FlagStoreLimits) -> Void) -> [Int?] {
        var limits = FlagStoreLimits()
        (limits.unitsMax, limits.unitsPerOrganizationMax, limits.unitsAssured) = (160, 40, 6)
        change(&limits)
        var log = Log.prepared(limits: limits, isCurrent: isCurrent)
        if !isCurrent { log.apply(Command.formatRaises[0]) }
        return (0..<7).map { index in
            let place = EnvironmentID(organization: "o\(index)", environment: "production")
            log.apply(.putOrganization(Organization(id: place.organization, name: "O")))
            log.apply(.putEnvironment(Environment(id: place, name: "Production")))
            log.apply(.createFlag(place, FlagDefinition(key: "f", enabled: true, status: .active)))
            log.apply(.startExperiment(place, "f", ExperimentPlan(goal: .conversion)))
            guard let phase = log.store.flag(place, "f")?.flag.phase?.id else { return nil }
            var batch = UsageBatch(node: 1)
            let rows = (1...50 as ClosedRange<UInt64>).map { Observations.Row.exposure($0) }
            batch.observations = [
                Observations(environment: place, flag: "f", phase: phase, rows: rows)
            ]
            log.apply(.recordUsage(batch))
            return log.store.experiments(in: place).first?.data.unitCount
        }
    }

    @Test func everyOrganizationGetsUnits() {
        #expect(self.units(isCurrent: true) { _ in } == [40, 40, 40, 20, 10, 6, 6])
    }

    @Test func everyOrganizationCanStartAnExperiment() {
        #expect(!self.units(isCurrent: true) { $0.experimentsMax = 2 }.contains(nil))
    }

    @Test func releasedLevelsServeTheFirstToCome() {
        let units = self.units(isCurrent: false) { $0.experimentsMax = 6 }
        #expect(units == [40, 40, 40, 40, 0, 0, nil])
    }
}
