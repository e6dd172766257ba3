internal import Experiments
internal import Flags
internal import Markup

/// The plan of an experiment in words, for its page, reviews, proposals and the audit log.
struct ExperimentPlanView: PanelView {
    let context: PanelContext
    let plan: ExperimentPlan

    private var wording: ExperimentWording { self.wording(for: self.plan) }

    var html: HTML {
        let plan = self.plan
        let guardrails = plan.guardrails.map { self.wording.rule($0, isRelease: false) }
        let units = [
            "targetingKey": self.say("person", "persona"),
            "company": self.say("company", "empresa"),
        ]
        let rows: [(String, String?)] =
            [
                (self.say("Hypothesis", "Hipótesis"), plan.hypothesis),
                (
                    self.say("Goal", "Objetivo"),
                    plan.goal.map { "\(self.wording.name($0)), \(self.wording.direction($0))" }
                ),
                (
                    self.say("Secondary goals", "Objetivos secundarios"),
                    plan.secondaryGoals.map(\.text).joined(separator: ", ")
                ),
                (
                    self.say("Variations, control first", "Variaciones, primero el control"),
                    self.flagWords.shares(
                        plan.variations.map {
                            WeightedVariation(
                                variation: self.wording.name(ofVariation: $0.variation),
                                weight: $0.weight
                            )
                        }
                    )
                ),
                (
                    self.say("Share of the audience", "Parte de la audiencia"),
                    plan.share.map(self.flagWords.percent)
                ),
                (self.say("Divided by", "Se reparte por"), units[plan.unit] ?? plan.unit),
                (
                    self.say("Planned size", "Tamaño planeado"),
                    plan.plannedUnits > 0 ? self.wording.units(plan.plannedUnits) : nil
                ),
                (
                    self.say("Minimum days", "Días mínimos"),
                    plan.daysMin > 0 ? self.format.whole(plan.daysMin) : nil
                ),
                (
                    self.say("Conversion window", "Ventana de conversión"),
                    plan.hasWindow
                        ? self.format.duration(milliseconds: plan.windowMilliseconds) : nil
                ),
                (self.say("Exclusive group", "Grupo exclusivo"), plan.group),
                ("Holdout", plan.holdout),
                (
                    self.say("Risk of a false alarm", "Riesgo de falsa alarma"),
                    plan.alpha.map { self.format.percent($0, digits: 2) }
                ),
                (
                    self.say("Correction", "Corrección"),
                    plan.falseDiscoveryRate ? "Benjamini–Hochberg" : nil
                ),
                ("Bandit", plan.bandit.map(self.bandit)),
                (
                    self.say("Reports", "Reportes"),
                    plan.serversOnly ? self.say("Servers only", "Solo de servidores") : nil
                ),
            ] + guardrails.map { ("Guardrail", $0) }
        let given = rows.filter { $0.1?.isEmpty == false }
        return
            "<dl class=\"facts terms\">\(each: given, { "<div><dt>\($0.0)</dt><dd>\($0.1 ?? "")</dd></div>" })</dl>"
    }

    /// `Running since Dec 18, 14:32 · 4,000 of 20,000 units`.
    func progress(of experiment: Experiment) -> String {
        let start = self.format.moment(experiment.startedAt)
        var parts = [self.say("Running since \(start)", "En curso desde el \(start)")]
        if let end = experiment.stoppedAt.map(self.format.moment) {
            parts = [self.say("Ran from \(start) to \(end)", "Del \(start) al \(end)")]
        }
        if let units = experiment.result?.measuredUnits, !experiment.isRelease,
            self.plan.bandit == nil
        {
            let planned = self.format.whole(self.plan.plannedUnits)
            parts.append(
                self.wording.units(units)
                    + (self.plan.plannedUnits > 0
                        ? self.say(" of \(planned) planned", " de \(planned) planeadas") : "")
            )
        }
        if !experiment.winner.isEmpty {
            parts.append(
                self.say("Chosen: ", "Elegida: ")
                    + self.wording.name(ofVariation: experiment.winner)
            )
        }
        return parts.joined(separator: " · ")
    }

    private func bandit(_ bandit: BanditPlan) -> String {
        let period = self.format.duration(milliseconds: Int64(bandit.periodSeconds) * 1_000)
        let floor = self.format.percent(bandit.floor)
        return self.say(
            "moves traffic every \(period); each variation keeps \(floor)",
            "mueve el tráfico cada \(period); cada variación conserva el \(floor)"
        )
    }
}
