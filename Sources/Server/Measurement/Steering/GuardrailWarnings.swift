internal import Experiments
package import FlagStore
package import Flags

extension FlagStore {
    /// Names the guardrails that a command takes from a running release.
    package func lostGuardrailWarnings(about command: Command) -> [Phrase] {
        guard case .tenancy(let command) = command,
            case .changeGuardrails(let environment, let key, let guardrails, _) = command.kind,
            let id = self.flag(environment, key)?.flag.release,
            let plan = self.experiment(id, of: environment.organization)?.experiment.plan
        else { return [] }
        return plan.guardrails.filter { !guardrails.contains($0) }.map {
            .losesGuardrail(key, $0.text)
        }
    }
}
