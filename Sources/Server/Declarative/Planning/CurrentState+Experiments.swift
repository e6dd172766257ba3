internal import FlagStore
internal import Flags

extension Flag {
    /// The fields that an experiment sets while it runs.
    static let experimentFields: [Field] = [
        .rollout, .weights, .prerequisites, .salt, .bucketBy, .hashing, .weightsHashing,
    ]

}

extension CurrentState {
    /// The flag as a file describes it: without the temporary values of an experiment.
    ///
    /// A file with the experiment's salt could not be applied once the experiment has stopped.
    func withoutExperiment(_ flag: Flag) -> Flag {
        guard let experiment = flag.experiment.flatMap({ self.experiments[$0] }) else {
            return flag
        }
        var flag = flag
        // A bandit may have changed its weights between the two reads.
        flag.targeting.weights = experiment.plan.variations
        flag.leave(experiment, keepsHoldout: false)
        return flag
    }

    /// Tells which values an export contains for each flag with an experiment.
    var exportWarnings: [String] {
        self.flags.values.flatMap(\.values).compactMap { flag in
            flag.experiment.map { id in
                self.experiments[id] == nil
                    ? "cannot read experiment \(id): flag \(flag.key) is exported with its temporary values"
                    : "flag \(flag.key) is exported without the temporary values of experiment \(id)"
            }
        }.sorted()
    }
}
