internal import Advice
internal import BanderaClientProtocol
internal import Flags
internal import TimeZones

/// Prints evaluations and their explanations.
enum EvaluationRendering {
    /// The result of an evaluation, with its steps if they were requested.
    static func document(_ answer: EvaluationAnswer) -> Document {
        Document(text: self.text(answer), json: answer)
    }

    private static func text(_ answer: EvaluationAnswer) -> String {
        let response = answer.response
        var text = ([self.table(response, of: answer.key).text] + self.staleness(of: response))
            .joined(separator: "\n")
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

    /// The value, the reason for it, and some notes, a line each.
    static func summary(
        _ response: EvaluateResponse,
        in zone: TimeZoneRules,
        notes: [String] = []
    ) -> String {
        let (evaluation, explanation) = (response.evaluation, response.explanation)
        let reason =
            explanation?.reason(show: zone.text)?.english ?? evaluation.errorCode?.rawValue
            ?? evaluation.reason.rawValue
        let hints = (explanation?.hints ?? []).map { "hint: \($0.phrase.english)" }
        return ([self.value(of: response), reason] + hints + notes + self.staleness(of: response))
            .filter { !$0.isEmpty }.map(Table.printable).joined(separator: "\n")
    }

    /// The node that has evaluated.
    static func origin(of response: EvaluateResponse) -> String {
        "node \(response.node), region \(response.region)" + (response.routed ? ", routed" : "")
    }

    private static func value(of response: EvaluateResponse) -> String {
        guard let value = response.evaluation.value else { return "" }
        var json = JSONWriter()
        json.value(value, isFractional: response.isFractional)
        return json.text
    }

    private static func staleness(of response: EvaluateResponse) -> [String] {
        guard response.isStale else { return [] }
        return [
            "warning: node \(response.node) is disconnected from the cluster or lags behind, so this value may be outdated"
        ]
    }

    /// An evaluation with its reason, its steps, and the overrides at each level if it has any.
    static func document(_ answer: ExplanationAnswer, in zone: TimeZoneRules = .utc) -> Document {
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
        let parts = [
            answer.evaluation.response.explanation?.reason(show: zone.text).map {
                Table.printable($0.english)
            },
            answer.levels.contains { $0.override != nil } ? table.text : nil,
            self.text(answer.evaluation),
        ]
        return Document(text: parts.compactMap(\.self).joined(separator: "\n\n"), json: answer)
    }

    private static func table(_ response: EvaluateResponse, of key: FlagKey) -> Table {
        let evaluation = response.evaluation
        let rows = [
            ("KEY", key.rawValue),
            ("VALUE", self.value(of: response)),
            ("VARIATION", evaluation.variation ?? ""),
            ("REASON", evaluation.reason.rawValue),
            ("ERROR", evaluation.errorCode?.rawValue ?? ""),
            ("REVISION", response.revision.description),
            ("SERVED BY", self.origin(of: response)),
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
                    self.inputs(of: step), step.outcome, step.isDecisive ? "yes" : "",
                ]
            }
        )
    }

    /// The inputs of a step; a rule's clauses as they are typed.
    private static func inputs(of step: Explanation.Step) -> String {
        let plain = step.inputs.filter {
            $0.name != ContextHint.inputName && !$0.name.hasPrefix("clause ")
        }.map { input in
            let items = input.value.arrayItems ?? [input.value]
            let text = items.map(FlagRendering.cell).joined(separator: ",")
            return
                "\(input.name)=\(text.isEmpty ? "-" : input.name == "rule" ? Rule.name(of: text) : text)"
        }.joined(separator: ", ")
        let clauses = step.checkedClauses
        return clauses.isEmpty ? plain : "\(plain): \(clauses.text)"
    }
}
