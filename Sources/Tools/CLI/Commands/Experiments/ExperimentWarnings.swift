internal import Declarative
internal import FlagStore
internal import Flags

/// Warnings about the flag of an experiment.
enum ExperimentWarnings {
    /// Says that the flag is disabled or paused; `nil` if it is neither.
    static func notServing(_ flag: Flag, in language: Language = .english) -> String? {
        guard !flag.enabled || flag.status == .paused else { return nil }
        guard language == .english else {
            return "el flag \(flag.key) está \(flag.enabled ? "pausado" : "deshabilitado"): "
                + "nadie entra al experimento ni recibe la variación ganadora"
        }
        return "flag \(flag.key) is \(flag.enabled ? "paused" : "disabled"): "
            + "no user enters the experiment or gets its winner"
    }

    /// Says what a rollback to this state of a flag leaves out; `nil` if no experiment was running.
    static func restoring(_ flag: Flag) -> String? {
        flag.experiment.map {
            "experiment \($0) was running at that revision: the rollback restores its rollout and "
                + "weights, but not its salt, so users can get other variations, and nothing is measured"
        }
    }
}
