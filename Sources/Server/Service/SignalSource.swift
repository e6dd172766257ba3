package import Experiments
internal import FlagStore
package import Flags

/// What a node has collected for guardrails in addition to the replicated state.
package protocol SignalSource: AnyObject, Sendable {
    /// Whether the organization's guardrails can query a Prometheus server.
    func hasPrometheus(for organization: String) -> Bool
    /// The window and the query results of the experiment's current phase.
    func signals(of experiment: Experiment) -> Signals
}

extension ServiceContext {
    /// The warnings of the state, and those that depend on the node's configuration.
    func warnings(about command: Command) -> [Phrase] {
        let warnings = self.store.warnings(about: command)
        guard command.guardrails.contains(where: { $0.metric == nil }),
            self.signals?.hasPrometheus(for: command.organization) == false
        else { return warnings }
        return warnings + [.noPrometheus(command.organization)]
    }
}

extension Command {
    fileprivate var guardrails: [Guardrail] {
        switch self {
        case .startRelease(_, _, let plan): plan.guardrails
        case .tenancy(let command):
            if case .startExperiment(_, _, let plan) = command.kind { plan.guardrails } else { [] }
        default: []
        }
    }
}
