internal import BanderaClientProtocol
internal import Experiments
internal import Flags

/// Prints experiments and guarded releases.
struct ExperimentRendering {
    private static let width = 100

    let wording: ExperimentWording
    private let language: Language

    /// - Parameter plan: the plan whose units the texts call users or companies.
    init(_ language: Language = .english, about plan: ExperimentPlan? = nil) {
        self.language = language
        self.wording = plan.map(ExperimentWording(language).about) ?? ExperimentWording(language)
    }

    /// Experiments, a row each.
    func document(_ response: ExperimentsResponse) -> Document {
        let table = Table(
            [
                .numbers("ID"), .words("FLAG"), .words(self.say("KIND", "TIPO")),
                .words(self.say("STATE", "ESTADO")),
                .words(self.say("STARTED", "INICIO")), self.unitsColumn,
                .words(self.say("RESULT", "RESULTADO")),
            ],
            rows: response.experiments.map { item in
                [
                    item.id.description, item.flag.rawValue, self.kind(item), self.state(item),
                    item.startedAt.rfc3339,
                    self.wording.count(item.result?.quality.units ?? 0),
                    self.wording.headline(item),
                ]
            }
        )
        return Document(table: table, json: response)
    }

    /// The report of one experiment, the conclusion first.
    func document(
        _ experiment: Experiment,
        showsStatistics: Bool,
        warning: String? = nil,
        now: Timestamp
    ) -> Document {
        let (headline, reason) = (
            self.wording.headline(experiment), self.wording.reason(experiment)
        )
        let checks = self.wording.trustChecks(experiment, now: now).map {
            self.item("\($0.question) [\(self.wording.name($0.answer))]", details: [$0.detail])
        }
        let decisions = experiment.decisions.reversed().map {
            self.item($0.time.rfc3339, details: [self.wording.sentence($0, of: experiment)])
        }
        let repeatsGuardrails =
            experiment.isRelease
            && [.ship, .keepMeasuring, .guardrailBreached].contains(
                experiment.result?.recommendation
            )
        let sections = [
            self.paragraph(
                "\(self.kind(experiment)) \(experiment.id), flag \(experiment.flag): \(self.state(experiment))"
            ),
            warning.map { self.paragraph(self.say("Warning: ", "Advertencia: ") + $0) } ?? "",
            self.paragraph(headline) + (repeatsGuardrails ? "" : "\n" + self.paragraph(reason)),
            self.goalTables(experiment, showsStatistics: showsStatistics),
            experiment.result?.isFromEngine == true ? self.paragraph(self.wording.engineNote) : "",
            self.secondaryGoals(experiment),
            self.guardrails(experiment),
            self.section(self.say("Can it be trusted?", "¿Es confiable?"), checks),
            self.section(
                self.say("Decisions, newest first", "Decisiones, la más reciente primero"),
                decisions
            ),
            self.section("Plan", self.lines(experiment.plan) + self.times(experiment)),
        ]
        var fields = [
            Value.Field(name: "headline", value: .string(headline)),
            Value.Field(name: "reason", value: .string(reason)),
        ]
        if case .object(let own) = experiment.document { fields += own }
        return Document(
            text: sections.filter { !$0.isEmpty }.joined(separator: "\n\n"),
            json: Value.object(fields)
        )
    }

    /// The state and the evidence of each guardrail.
    func guardrails(_ experiment: Experiment) -> String {
        let items = (experiment.result?.guardrails ?? []).map { result in
            let (name, limit) = (
                self.wording.name(result.guardrail), self.wording.limit(result.guardrail)
            )
            return self.item(
                "\(name): \(limit) [\(self.wording.name(result.status))]",
                details: [
                    self.wording.evidence(
                        result,
                        isRelease: experiment.isRelease,
                        advises: experiment.isRunning
                    )
                ]
            )
        }
        return self.section("Guardrails", items)
    }

    var unitsColumn: Table.Column { .numbers(self.say("UNITS", "UNIDADES")) }

    func say(_ english: String, _ spanish: String) -> String {
        self.language.either(english, spanish)
    }

    /// A heading and its items; empty without items.
    func section(_ heading: String, _ items: [String]) -> String {
        items.isEmpty ? "" : ([heading] + items).joined(separator: "\n")
    }

    func item(_ text: String, details: [String] = []) -> String {
        ([self.paragraph(text, indent: 2)] + details.map { self.paragraph($0, indent: 4) }).joined(
            separator: "\n"
        )
    }

    /// Wraps a text, and replaces its control characters.
    func paragraph(_ text: String, indent: Int = 0) -> String {
        var lines: [String] = []
        for word in text.split(whereSeparator: \.isWhitespace) {
            if let last = lines.last, last.count + word.count < Self.width || word.first == "%" {
                lines[lines.count - 1] += " " + word
            } else {
                lines.append(String(repeating: " ", count: indent) + word)
            }
        }
        return lines.map(Table.printable).joined(separator: "\n")
    }

    private func kind(_ experiment: Experiment) -> String {
        if experiment.isRelease { return self.say("guarded release", "lanzamiento con guardrails") }
        return experiment.plan.bandit == nil ? self.say("experiment", "experimento") : "bandit"
    }

    private func state(_ experiment: Experiment) -> String {
        if experiment.isRunning { return self.say("measuring", "midiendo") }
        let winner = experiment.winner
        return self.say("ended", "terminado")
            + (winner.isEmpty
                ? "" : self.say(", \"\(winner)\" was chosen", ", se eligió \"\(winner)\""))
    }

    private func times(_ experiment: Experiment) -> [String] {
        var lines = [
            self.say("Started: ", "Inicio: ")
                + "\(experiment.startedAt.rfc3339) \(experiment.startedBy)"
        ]
        if experiment.splitStartedAt != experiment.startedAt {
            lines.append(
                self.say("Split since: ", "Reparto desde: ") + experiment.splitStartedAt.rfc3339
            )
        }
        if let end = experiment.stoppedAt {
            lines.append(self.say("Ended: ", "Fin: ") + "\(end.rfc3339) \(experiment.stoppedBy)")
        }
        return lines.map { self.item($0) }
    }
}
