internal import BanderaClientProtocol
package import BanderaWire
package import Events
internal import Experiments
package import FlagStore
internal import Flags
internal import Service

extension Experiment {
    /// The result with the goal from the engine, if the nodes had no room for all units and the engine has more.
    ///
    /// Until then the replicated sums decide, because SDKs of earlier releases send no raw events.
    func result(
        from source: EventSource,
        _ stream: KeptStream,
        at revision: Revision,
        now: Timestamp
    ) async throws(Status) -> ExperimentResult? {
        guard let replicated = self.result, let goal = self.plan.goal, !self.plan.serversOnly,
            max(stream.since, stream.oldest(at: now)) <= self.phaseStartedAt
        else { return nil }
        var query = try Cohort(self, in: stream, now: now).query
        query.metric = goal
        var search = EventSearch(source, of: stream, at: revision)
        let all = try await search.values(of: query)
        // A lost node takes only its last seconds with it, from all arms alike.
        guard
            search.gaps.incidents.allSatisfy({ $0.cause == EventIncident.Cause.nodeLost.rawValue }),
            all.units > replicated.quality.units
                + replicated.quality.multipleExposures
        else { return nil }
        // A decision rests only on units whose window has ended.
        query.joinedBefore = (self.stoppedAt ?? now).advanced(by: -self.plan.windowMilliseconds)
        let closed =
            query.joinedBefore > self.phaseStartedAt ? try await search.values(of: query) : [:]
        return try await source.compute {
            self.reanalyzed(replicated, all: all, closed: closed, now: now)
        }
    }
}

extension WriteRequest {
    /// Refuses an experiment that could never reach its planned size.
    package func checkPlannedUnits(
        in store: FlagStore,
        storage: @autoclosure () -> SQLDialect
    ) throws(Status) {
        guard case .tenancy(let command) = self.command,
            case .startExperiment(let environment, _, let plan) = command.kind,
            plan.plannedUnits > ExperimentLimits.unitsMax,
            storage() == .sqlite || store.keptStream(in: environment) == nil
        else { return }
        throw Status(
            Refusal(
                code: .limitExceeded,
                message: .plannedUnitsNeedEngine(ExperimentLimits.unitsMax)
            )
        )
    }
}
