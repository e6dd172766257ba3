package import BanderaWire
package import Experiments
package import FlagStore
package import Flags
internal import Service

/// What a node has collected for guardrails in addition to the replicated state.
package protocol SignalSource: AnyObject, Sendable {
    /// Whether the organization's guardrails can query a Prometheus server.
    func hasPrometheus(for organization: String) -> Bool
    /// The query results of the experiment's current phase.
    func signals(of experiment: Experiment) -> Signals
    /// Runs a query on the organization's Prometheus server.
    func read(
        _ query: String,
        of organization: String,
        within milliseconds: Int
    ) async
        -> Signals.Reading
}

extension SignalSource {
    /// Runs the queries of the guardrails that a command starts, and returns warnings about their results.
    ///
    /// Only a query that can never work is rejected: an outage of Prometheus must not prevent a release.
    package func checkQueries(
        of command: Command,
        within milliseconds: Int
    ) async throws(Status) -> [Phrase] {
        let queries = command.queries
        let organization = command.organization
        guard !queries.isEmpty else { return [] }
        guard self.hasPrometheus(for: organization) else { return [.noPrometheus(organization)] }
        var readings = [Signals.Reading](repeating: .problem(""), count: queries.count)
        await withTaskGroup(of: (Int, Signals.Reading).self) { group in
            for (index, query) in queries.map(\.guardrail.query).enumerated() {
                group.addTask {
                    let reading = await self.read(query, of: organization, within: milliseconds)
                    return (index, reading)
                }
            }
            for await (index, reading) in group { readings[index] = reading }
        }
        var warnings: [Phrase] = []
        for ((number, guardrail), reading) in zip(queries, readings) {
            switch reading {
            case .invalid(let problem):
                throw Status.invalid(.queryRejected(number, problem))
            case .problem(let problem): warnings.append(.queryUnanswered(number, problem))
            case .value(let value), .partial(let value):
                if value > guardrail.threshold ?? 0 {
                    warnings.append(.queryAlreadyBreached(number))
                } else if reading == .partial(value) {
                    warnings.append(.queryUnanswered(number, Signals.Reading.partialProblem))
                }
            }
        }
        return warnings
    }
}

extension FlagStore {
    /// The signals of a node, completed by the state of the experiment's flag.
    package func signals(of experiment: Experiment, from source: (any SignalSource)?) -> Signals {
        var signals = source?.signals(of: experiment) ?? Signals()
        guard let flag = self.flag(experiment.environment, experiment.flag)?.flag else {
            return signals
        }
        let targeting = flag.targeting
        signals.measuresEverybody =
            experiment.plan.share ?? .all == .all && flag.audience.isEverybody
            && targeting.rules.isEmpty && targeting.targets.isEmpty && targeting.overrides.isEmpty
            && targeting.prerequisites.isEmpty
        signals.waitEnd = self.waitEnd(of: experiment)
        if experiment.plan.guardrails.contains(where: \.offForCompany) {
            signals.canTurnOff = { self.canTurnOff(flag.key, in: experiment.environment, for: $0) }
        }
        return signals
    }
}

extension Command {
    /// The valid guardrails with a query, and their positions from 1.
    package var queries: [(number: Int, guardrail: Guardrail)] {
        let guardrails = self.guardrails
        guard !guardrails.isEmpty else { return [] }
        return zip(1...ExperimentLimits.guardrailsMax, guardrails).filter {
            $1.metric == nil && (try? $1.validate()) != nil
        }.map { (number: $0, guardrail: $1) }
    }

    private var guardrails: [Guardrail] {
        switch self {
        case .startRelease(_, _, let plan): plan.guardrails
        case .tenancy(let command):
            switch command.kind {
            case .startExperiment(_, _, let plan): plan.guardrails
            case .changeGuardrails(_, _, let guardrails, _): guardrails
            default: []
            }
        default: []
        }
    }
}
