internal import Flags
internal import Importing

/// Prints the report of an import, and its comparison with recorded answers.
enum ImportRendering {
    /// The text has the exact flags only if it is verbose.
    static func report(_ found: Import, isVerbose: Bool) -> Document {
        let (mapping, assumptions) = (
            found.mapping.map(\.english), found.assumptions.map(\.english)
        )
        let entries = found.entries.filter { isVerbose || $0.fidelity != .exact }.map {
            (found.options.isAll ? "\($0.environment.environment): " : "")
                + "\($0.kind) \($0.sentence)"
        }
        let lines =
            ["Contexts:"] + mapping.map { "  \($0)" } + ["Assumptions:"]
            + assumptions.map { "  \($0)" }
            + [""] + entries + [found.counts.english]
        return Document(text: lines.map(Table.printable).joined(separator: "\n")) { json in
            json.beginObject()
            json.members("report", found.entries) { entry, json in
                json.beginObject()
                json.member("environment", entry.environment.description)
                json.member("kind", entry.kind)
                json.member("key", entry.key)
                json.member("fidelity", entry.fidelity.rawValue)
                json.name("notes")
                json.strings(entry.notes.map(\.english))
                json.endObject()
            }
            for (name, texts) in [("mapping", mapping), ("assumptions", assumptions)] {
                json.name(name)
                json.strings(texts)
            }
            json.endObject()
        }
    }

    static func document(_ result: Verification, isVerbose: Bool) -> Document {
        let shown = result.differences.prefix(isVerbose ? .max : ProgramLimits.changesPrintedMax)
        var lines = shown.flatMap { difference in
            let (expected, actual) = (difference.expected, self.actual(difference))
            return [
                "\(difference.place): \(difference.flag) was \(self.text(expected.value, expected.variation)), "
                    + "and is \(self.text(actual.value, actual.variation))",
                "  context: \(difference.context.document.json)",
                "  decided by: \(self.step(difference))",
                "  cause: \(difference.cause)",
            ]
        }
        if shown.count < result.differing {
            lines.append("differences not shown: \(result.differing - shown.count)")
        }
        lines.append("Compared: \(result.compared). Different: \(result.differing).")
        if result.skipped > 0 {
            lines.append("Skipped, since both give the default in the code: \(result.skipped).")
        }
        return Document(text: lines.map(Table.printable).joined(separator: "\n")) { json in
            json.beginObject()
            for (name, count) in [
                ("compared", result.compared), ("differing", result.differing),
                ("skipped", result.skipped),
            ] {
                json.name(name)
                json.integer(count)
            }
            json.members("differences", result.differences) { difference, json in
                let (expected, actual) = (difference.expected, self.actual(difference))
                json.value(
                    .document([
                        "place": .string(difference.place), "flag": .string(difference.flag),
                        "context": difference.context.document,
                        "expected": .document([
                            "value": expected.value, "variation": expected.variation,
                        ]),
                        "actual": .document(["value": actual.value, "variation": actual.variation]),
                        "step": .string(self.step(difference)),
                        "cause": .string(difference.cause.english),
                    ])
                )
            }
            json.endObject()
        }
    }

    private static func actual(
        _ difference: Verification.Difference
    ) -> (value: Value, variation: Value) {
        let evaluation = difference.explanation.evaluation
        return (evaluation.value ?? .null, evaluation.variation.map(Value.string) ?? .null)
    }

    private static func text(_ value: Value, _ variation: Value) -> String {
        variation == .null ? value.json : "\(value.json) (variation \(variation.json))"
    }

    private static func step(_ difference: Verification.Difference) -> String {
        let steps = difference.explanation.steps
        return (steps.last(where: \.isDecisive) ?? steps.last).map { "\($0.name): \($0.outcome)" }
            ?? "no flag"
    }
}
