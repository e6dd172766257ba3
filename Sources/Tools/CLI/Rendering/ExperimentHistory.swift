internal import Experiments
internal import Flags

/// Describes the history rows of experiments, which record an event and not a change of fields.
enum ExperimentHistory {
    /// One line about the document of a row; `nil` for other kinds of rows.
    static func sentence(kind: String, _ document: Value) -> String? {
        guard kind == ObjectHistoryRow.Kind.experiment.rawValue,
            case .object(let fields) = document,
            case .string(let flag)? = fields.first(where: { $0.name == "flag" })?.value
        else { return nil }
        return Table.printable(
            (["flag \(flag)"] + fields.compactMap { try? self.detail($0) }).joined(separator: ": ")
        )
    }

    private static func detail(_ field: Value.Field) throws(FlagsError) -> String? {
        let wording = ExperimentRendering().wording
        switch (field.name, field.value) {
        case ("plan", let value):
            let plan = try ExperimentPlan(document: value)
            let metrics =
                (plan.goal.map { ["goal \($0.text)"] } ?? [])
                + plan.guardrails.map { "guardrail \($0.text)" }
            return (metrics + [wording.split(plan.variations)]).joined(separator: "; ")
        case ("winner", .string(let winner)): return winner.isEmpty ? "ended" : "winner \(winner)"
        case ("decision", let value):
            // The reason of the row describes the evidence.
            let decision = try SteeringDecision(document: value)
            return decision.label + (decision.action.map { ", \($0.rawValue)" } ?? "")
        case ("result", let value):
            let result = try ExperimentResult(document: value)
            return "final result \(result.recommendation.rawValue), units \(result.quality.units)"
        default: return nil
        }
    }
}
