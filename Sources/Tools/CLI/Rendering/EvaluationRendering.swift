internal import BanderaClientProtocol
internal import Flags

/// Prints evaluations and their explanations.
enum EvaluationRendering {
    /// The result of an evaluation, with its steps if they were requested.
    static func document(_ answer: EvaluationAnswer) -> Document {
        Document(text: self.text(answer), json: answer)
    }

    private static func text(_ answer: EvaluationAnswer) -> String {
        let response = answer.response
        var text = self.table(response, of: answer.key).text
        if response.isStale {
            text +=
                "\nwarning: node \(response.node) is disconnected from the cluster or lags "
                + "behind, so this value may be outdated"
        }
        if let explanation = response.explanation {
            text += "\n\n" + self.table(explanation).text
            for hint in explanation.hints {
                text += "\nhint: " + Table.printable(hint.phrase.english)
            }
            if !explanation.unknownOperators.isEmpty {
                text +=
                    "\nthis version does not support the operators "
                    + "\(explanation.unknownOperators.joined(separator: ", ")): clauses that "
                    + "use them do not match"
            }
        }
        return text
    }

    /// An evaluation with the overrides at each level.
    static func document(_ answer: ExplanationAnswer) -> Document {
        let table = Table(
            [
                .words("LEVEL"), .words("SUBJECT"),
                .words("VARIATION"), .words("LOCKED"),
                .words("DECISIVE"),
            ],
            rows: answer.levels.map { outcome in
                [
                    outcome.level.rawValue, outcome.override?.subject ?? "",
                    outcome.override?.variation ?? "",
                    outcome.override.map { FlagRendering.yesNo($0.isLocked) } ?? "",
                    outcome.decides ? "yes" : "",
                ]
            }
        )
        let text = "\(table.text)\n\n\(self.text(answer.evaluation))"
        return Document(text: text, json: answer)
    }

    private static func table(_ response: EvaluateResponse, of key: FlagKey) -> Table {
        let evaluation = response.evaluation
        var value = JSONWriter()
        value.value(evaluation.value ?? .null, isFractional: response.isFractional)
        let rows = [
            ("KEY", key.rawValue),
            ("VALUE", evaluation.value == nil ? "" : value.text),
            ("VARIATION", evaluation.variation ?? ""),
            ("REASON", evaluation.reason.rawValue),
            ("ERROR", evaluation.errorCode?.rawValue ?? ""),
            ("REVISION", response.revision.description),
            (
                "SERVED BY",
                "node \(response.node), region \(response.region)"
                    + (response.routed ? ", routed" : "")
            ),
        ]
        return Table(
            [.words("FIELD"), .words("VALUE")],
            rows: rows.filter { !$0.1.isEmpty }.map { [$0.0, $0.1] }
        )
    }

    private static func table(_ explanation: Explanation) -> Table {
        Table(
            [
                .numbers("STEP"), .words("NAME"),
                .words("INPUTS"), .words("OUTCOME"),
                .words("DECISIVE"),
            ],
            rows: explanation.steps.enumerated().map { index, step in
                [
                    String(index + 1), step.name,
                    step.inputs.filter { $0.name != ContextHint.inputName }.map {
                        "\($0.name)=\($0.value.json)"
                    }
                    .joined(separator: ", "),
                    step.outcome, step.isDecisive ? "yes" : "",
                ]
            }
        )
    }
}
