internal import BanderaClientProtocol
internal import Experiments
internal import Flags

extension ExperimentRendering {
    /// The plan as it was understood, its size, and what was done.
    func document(_ answer: ExperimentStartAnswer) -> Document {
        var sections = [self.section("Plan", self.lines(answer.plan))]
        if let sizing = answer.sizing, let goal = answer.plan.goal {
            sections.append(self.text(sizing, of: goal))
        } else if answer.plan.bandit == nil {
            sections.append(
                "The power and the length are unknown; '\(Invocation.current.suggesting("experiment plan"))' calculates them."
            )
        }
        if let goal = answer.plan.goal {
            let seconds =
                answer.plan.hasWindow
                ? answer.plan.windowSeconds : ExperimentLimits.defaultWindowSeconds
            sections.append(self.paragraph(self.wording.window(seconds: seconds, of: goal)))
        }
        sections.append(WriteRendering.document(answer.change).text)
        return Document(text: sections.joined(separator: "\n\n"), json: answer)
    }

    /// The size, and the power by week.
    func text(_ sizing: ExperimentSizing, of goal: FlagMetric) -> String {
        let sentence = self.paragraph(self.wording.sentence(sizing, of: goal))
        guard sizing.isFeasible, !sizing.weeks.isEmpty else { return sentence }
        let table = Table(
            [
                .numbers(self.say("WEEK", "SEMANA")), self.unitsColumn,
                .numbers(self.say("POWER", "POTENCIA")),
            ],
            rows: sizing.weeks.map {
                [String($0.number), self.wording.count($0.units), self.wording.chance($0.power)]
            }
        )
        return "\(sentence)\n\(table.text)"
    }

    /// The parts of a plan that are set.
    func lines(_ plan: ExperimentPlan) -> [String] {
        let bandit = plan.bandit.map { bandit in
            let period = HoldText.text(milliseconds: Int64(bandit.periodSeconds) * 1_000) ?? ""
            let floor = self.wording.percent(bandit.floor)
            return self.say(
                "new weights every \(period), at least \(floor) each",
                "nuevos pesos cada \(period), al menos \(floor) cada uno"
            )
        }
        let window = plan.goal == nil ? nil : HoldText.text(milliseconds: plan.windowMilliseconds)
        let parts: [(String, String)] = [
            (self.say("Hypothesis", "Hipótesis"), plan.hypothesis),
            (
                self.say("Secondary goals", "Objetivos secundarios"),
                plan.secondaryGoals.map(\.text).joined(separator: ", ")
            ),
            (
                self.say("Variations, the control first", "Variaciones, el control primero"),
                self.wording.split(plan.variations)
            ),
            (self.say("Unit", "Unidad"), plan.unit),
            (
                self.say("Share of the audience", "Parte de la audiencia"),
                plan.share.map { "\($0) %" } ?? ""
            ),
            (self.say("Exclusive group", "Grupo exclusivo"), plan.group), ("Holdout", plan.holdout),
            (
                self.say("Planned units", "Unidades planificadas"),
                plan.plannedUnits > 0 ? self.wording.count(plan.plannedUnits) : ""
            ),
            (
                self.say("Minimum days", "Mínimo de días"),
                plan.daysMin > 0 ? String(plan.daysMin) : ""
            ),
            (self.say("Conversion window", "Ventana de conversión"), window ?? ""),
            (self.say("Alpha", "Alfa"), plan.alpha.map { self.wording.value($0, of: nil) } ?? ""),
            (
                self.say("Correction", "Corrección"),
                plan.falseDiscoveryRate ? "Benjamini-Hochberg" : ""
            ),
            ("Bandit", bandit ?? ""),
        ]
        let goal = plan.goal.map { [self.goal($0)] } ?? []
        var rules = plan.guardrails.map {
            "Guardrail " + self.wording.rule($0, isRelease: plan.goal == nil)
        }
        if plan.serversOnly {
            rules.append(self.say("Reports: servers only", "Reportes: solo de servidores"))
        }
        return (goal + rules + parts.filter { !$1.isEmpty }.map { "\($0): \($1)" }).map {
            self.item($0)
        }
    }

    /// The guardrails of a release plan; empty if it has none.
    func rules(_ guardrails: [Guardrail]) -> String {
        self.section(
            "Guardrails",
            guardrails.map { self.item(self.wording.rule($0, isRelease: true)) }
        )
    }

    /// The rules of a release that is about to start, and the harm that they cannot see.
    func rulesWithAdvice(_ guardrails: [Guardrail], lastRollout: RolloutPercentage?) -> String {
        let advice = self.wording.advice(on: guardrails, lastRollout: lastRollout)
        guard !guardrails.isEmpty else { return advice.joined() }
        return self.rules(guardrails) + advice.map { "\n" + self.item($0) }.joined()
    }
}
