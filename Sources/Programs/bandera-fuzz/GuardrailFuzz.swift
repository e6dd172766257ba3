internal import Experiments
internal import Flags

/// The text forms of metrics and guardrails.
enum GuardrailFuzz {
    static func run(_ input: [UInt8]) {
        let text = String(decoding: input, as: UTF8.self)
        // Numbers are not compared: the 17th digit of a percentage can change.
        if let metric = try? FlagMetric(text: text) {
            let again = try? FlagMetric(text: metric.text)
            precondition(
                again?.event == metric.event && again?.aggregation == metric.aggregation,
                "the text of a metric means another one"
            )
        }
        if let guardrail = try? Guardrail(text: text) {
            let again = try? Guardrail(text: guardrail.text)
            precondition(
                again?.metric == guardrail.metric && again?.action == guardrail.action,
                "the text of a guardrail means another one"
            )
        }
    }
}
