package import Flags

extension FlagStore {
    /// The time for which a report is merely under way, such as from a service that sends batches.
    package static let transitMilliseconds: Int64 = 60_000

    /// The experiments and guarded releases of an environment, newest first.
    package func experiments(in environment: EnvironmentID) -> [StoredExperiment] {
        let all = self.tenants[environment.organization]?.experiments.sorted ?? []
        return all.reversed().filter { $0.experiment.environment == environment }
    }

    /// The experiments of all organizations that have no final result, in no order.
    package var openExperiments: [StoredExperiment] {
        self.openExperimentHomes.compactMap { self.experiment($0.key, of: $0.value) }
    }

    /// An experiment, or the measurement of the guarded release with this id.
    package func experiment(_ id: Revision, of organization: String) -> StoredExperiment? {
        self.tenants[organization]?.experiments[id]
    }

    /// Adds exposures and outcomes to their phases.
    ///
    /// Reports about unknown phases are ignored.
    mutating func record(_ reports: [Observations]) -> [Effect] {
        guard !reports.isEmpty else { return [] }
        var units = self.units
        var effects: [Effect] = []
        for report in reports {
            guard var stored = self.experiment(for: report) else { continue }
            let (organization, before) = (report.environment.organization, stored.data.unitCount)
            let counted = self.withoutTransit(report, of: stored.experiment)
            // Nodes of earlier releases drop rows with eligible errors.
            let eventsMax =
                self.rules.countsEligibleErrors ? .max : stored.experiment.plan.events.count
            let effect = stored.add(
                counted,
                now: self.time,
                unitsMax: before + units.room(for: organization),
                eventsMax: eventsMax,
                keepsSlices: self.rules.measuresSlices
            )
            effects.append(.experiment(effect))
            units.add(stored.data.unitCount - before, to: organization)
            self.tenants[organization]?.experiments.set(stored, for: stored.experiment.id)
        }
        return effects
    }

    /// Keeps only the errors of a report that was under way when the step changed.
    ///
    /// Nodes have already done that for the phase 0.
    private func withoutTransit(_ report: Observations, of experiment: Experiment) -> Observations {
        guard report.phase != experiment.phase, report.phase != .zero,
            self.rules.measuresFromExposure, experiment.isRelease, experiment.isRunning,
            self.time.milliseconds(since: experiment.phaseStartedAt) <= Self.transitMilliseconds
        else { return report }
        let error = experiment.plan.events.firstIndex(of: BuiltInEvent.error.rawValue)
        var errors = report
        for index in errors.rows.indices {
            let total = error.map { report.rows[index].record[$0] } ?? EventTotal()
            errors.rows[index].record = UnitRecord(totals: [total])
        }
        return errors
    }

    private func experiment(for report: Observations) -> StoredExperiment? {
        let experiments = self.tenants[report.environment.organization]?.experiments
        // Nodes give the phase 0 to events that are older than the current phase.
        if let phase = self.flag(report.environment, report.flag)?.flag.phase,
            phase.id == report.phase
                || report.phase == .zero && self.rules.measuresFromExposure
        {
            return experiments?[phase.experiment]
        }
        // The experiments of a flag do not overlap, so at most one matches.
        return experiments?.values.first { stored in
            stored.experiment.id <= report.phase && report.phase <= stored.experiment.phase
                && stored.experiment.flag == report.flag
                && stored.experiment.environment == report.environment
        }
    }
}

extension StoredExperiment {
    /// Adds a report that arrives at `now`.
    @discardableResult
    package mutating func add(
        _ report: Observations,
        now: Timestamp,
        unitsMax: Int = .max,
        eventsMax: Int = .max,
        keepsSlices: Bool = true
    ) -> ExperimentEffect {
        let isLate = !self.experiment.isRunning || report.phase != self.experiment.phase
        var rows: [Observations.Row] = []
        self.data.droppedEvents &+= report.dropped
        let clock = UnitClock(milliseconds: now.milliseconds(since: self.experiment.phaseStartedAt))
        let isSliced = keepsSlices && !self.data.summary.guardrails.isIdle
        for var row in report.rows {
            let (labels, values) = (row.record.labels, row.record.values)
            row.record =
                self.data.attribution?.dated(row.record, now: now, in: self.experiment)
                ?? UnitRecord(arms: row.record.arms, totals: row.record.totals)
            row.record.labels = isSliced ? labels : UnitLabels()
            row.record.values =
                isSliced ? self.data.summary.guardrails.coarsened(values) : ValueCounts()
            row.record.clock = isSliced ? clock : nil
            if isLate {
                self.data.lateEvents &+= row.record.eventCount
            } else if row.record.totals.count > eventsMax {
                self.data.droppedEvents &+= row.record.eventCount
            } else if let record = self.data.add(row, hasRoom: self.data.unitCount < unitsMax) {
                rows.append(Observations.Row(unit: row.unit, record: record))
            }
        }
        return .observed(
            self.experiment.id,
            rows,
            late: self.data.lateEvents,
            dropped: self.data.droppedEvents
        )
    }
}
