internal import BanderaUsage
internal import FlagStore
internal import Flags

/// Finds the phases that the rows of one report name.
///
/// Rows name their events, which the log identifies by their position in the phase. That must also work for
/// rows that were under way when the phase changed: an error among them still counts against a release.
struct ReportedPhases {
    private struct Key: Hashable {
        let flag: FlagKey
        let id: Revision
    }

    private let environment: EnvironmentID
    private let store: FlagStore
    private let view: EnvironmentView?
    private var others: [Key: CompiledPhase?] = [:]

    init(environment: EnvironmentID, store: FlagStore) {
        self.environment = environment
        self.store = store
        self.view = store.view(of: environment)
    }

    /// `nil` if no experiment of the flag has had the phase.
    mutating func phase(_ id: Revision, of key: FlagKey) -> CompiledPhase? {
        guard let compiled = self.view?.compiledFlag(key) else { return nil }
        if let current = compiled.phase, current.id == id { return current }
        if let known = self.others[Key(flag: key, id: id)] { return known }
        guard self.others.count < MeasurementLimits.reportOtherPhasesMax else { return nil }
        let phase = self.compile(id, of: compiled)
        self.others.updateValue(phase, forKey: Key(flag: key, id: id))
        return phase
    }

    /// Gives another phase of an experiment the present events.
    ///
    /// Changed guardrails can have others, but the rows of such a phase only count as late.
    private func compile(_ id: Revision, of compiled: CompiledFlag) -> CompiledPhase? {
        var flag = compiled.flag
        let experiment = self.store.experiments(in: self.environment).lazy.map(\.experiment).first {
            $0.flag == flag.key && $0.id <= id && ($0.isRunning || id <= $0.phase)
        }
        guard let experiment else { return nil }
        flag.phase = ExperimentPhase(
            id: id,
            experiment: experiment.id,
            events: experiment.plan.events + [ExperimentPhase.eligibleError],
            windowSeconds: experiment.plan.windowSeconds,
            percentileEvents: experiment.plan.percentileEvents
        )
        return CompiledFlag(flag, previous: compiled).phase
    }
}
