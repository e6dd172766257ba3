internal import BanderaClientProtocol
internal import BanderaWire
internal import Events
internal import Experiments
internal import FlagStore
internal import Flags
internal import Service

extension BreakdownRequest {
    func answer(
        in context: ServiceContext,
        _ events: EventService
    ) async throws(Status) -> BreakdownResponse {
        let stream = try context.keptStream(in: self.environment)
        let revision = context.store.applied
        let cohort = try self.cohort(of: stream, in: context)
        let metrics = try self.resolvedMetrics(in: context.store, of: cohort.plan)
        return try await events.search(of: self.environment.organization, in: context) {
            source throws(Status) in
            try await source.reserving { () async throws(Status) -> BreakdownResponse in
                var search = EventSearch(source, of: stream, at: revision)
                var breakdown = Breakdown(comparing: cohort.plan)
                var query = cohort.query
                var warnings = cohort.warnings
                query.dimension = self.by
                for metric in metrics {
                    query.metric = metric
                    let groups = try await search.values(of: query)
                    let (larger, found) = try await source.compute { [breakdown] in
                        var larger = breakdown
                        larger.add(metric, groups)
                        return (larger, cohort.warnings(about: groups, of: metric))
                    }
                    breakdown = larger
                    warnings = warnings + found.filter { !warnings.contains($0) }
                }
                return BreakdownResponse(
                    results: breakdown.results.map(cohort.labeled),
                    comparisons: UInt32(breakdown.comparisons),
                    warnings: warnings.map(\.english),
                    gaps: search.gaps
                )
            }
        }
    }

    private func cohort(of stream: KeptStream, in context: ServiceContext) throws(Status) -> Cohort
    {
        let store = context.store
        let hasExperiment = self.experiment != .zero
        guard [!self.flag.isEmpty, hasExperiment, !self.holdout.isEmpty].count(where: \.self) <= 1,
            !hasExperiment || self.from.milliseconds == 0 && self.to.milliseconds == 0
        else { throw .invalid(.conflictingBreakdown) }
        guard hasExperiment || self.step == 0 else { throw .invalid(.stepWithoutRelease) }
        guard !hasExperiment else {
            guard
                let experiment = store.experiment(
                    self.experiment,
                    of: self.environment.organization
                )?.experiment,
                experiment.environment == self.environment
            else {
                throw Status(
                    code: .notFound,
                    message: .noExperimentToBreakDown(self.experiment, self.environment)
                )
            }
            return try Cohort(experiment, step: self.step, in: stream, now: context.now)
        }
        let selection = try stream.selection(from: self.from, to: self.to, now: context.now)
        let key = FlagKey(self.flag + self.holdout)
        guard !key.rawValue.isEmpty else { return Cohort(query: CohortQuery(selection)) }
        guard let flag = store.flag(self.environment, key)?.flag else {
            throw .noFlag(key, self.environment)
        }
        return self.holdout.isEmpty
            ? Cohort(usersOf: key, selection) : try Cohort(holdout: flag, selection)
    }

    private func resolvedMetrics(
        in store: FlagStore,
        of plan: ExperimentPlan?
    ) throws(Status) -> [FlagMetric] {
        guard self.metrics.count <= EventLimits.metricsPerBreakdownMax else {
            throw .invalid(.tooManyBreakdownMetrics(EventLimits.metricsPerBreakdownMax))
        }
        guard !self.metrics.isEmpty else {
            return plan?.goal.map { [$0] + (plan?.secondaryGoals ?? []) } ?? [.errorRate]
        }
        let saved = store.metricDefinitions(of: self.environment.organization)
        do throws(FlagsError) {
            return try self.metrics.map { text throws(FlagsError) in
                try saved.resolve(try FlagMetric(text: text))
            }
        } catch {
            throw .invalid(error.phrase)
        }
    }
}
