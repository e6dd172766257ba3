internal import Experiments
internal import Flags
internal import Markup

/// The figures and methods behind a recommendation.
struct StatisticsView: PanelView {
    let context: PanelContext
    let experiment: Experiment

    var html: HTML {
        guard let result = self.experiment.result else { return "" }
        return """
            <details class="data" id="statistics" data-printed><summary>\(self.say("For statisticians", "Para especialistas en estadística"))</summary>
            <p class="after">\(self.method)</p>\(if: !result.goal.isEmpty, self.arms(result.goal))\(self.quality(result.quality))</details>
            """
    }

    private var method: String {
        let plan = self.experiment.plan
        let alpha = self.format.decimal(plan.significanceLevel, digits: 4)
        let correction = plan.falseDiscoveryRate ? "Benjamini–Hochberg" : "Holm"
        var sentences: [String] = []
        if plan.bandit != nil {
            sentences.append(
                self.say(
                    "Thompson sampling. Means are stratified by period, and no significance is claimed.",
                    "Muestreo de Thompson. Las medias se estratifican por periodo y no se afirma significancia."
                )
            )
        } else if plan.goal != nil {
            sentences.append(
                self.say(
                    "Asymptotic confidence sequences, α = \(alpha). Only the sequential p-values are corrected for several variations (\(correction)). Welch’s test is valid for a single look. The chance to win has a flat prior.",
                    "Secuencias de confianza asintóticas, α = \(alpha). Solo los valores p secuenciales se corrigen por varias variaciones (\(correction)). La prueba de Welch vale para una sola consulta. La probabilidad de ganar usa una distribución a priori plana."
                )
            )
        }
        if !plan.guardrails.isEmpty {
            sentences.append(
                self.say(
                    "Guardrails have one-sided sequential bounds that share α = \(alpha) (Bonferroni). The chart divides them by the value of the control group.",
                    "Los guardrails tienen cotas secuenciales unilaterales que comparten α = \(alpha) (Bonferroni). La gráfica las divide entre el valor del grupo de control."
                )
            )
        }
        return sentences.joined(separator: " ")
    }

    private func arms(_ arms: [ArmResult]) -> HTML {
        let number = { (value: Double) in self.format.decimal(value, digits: abs(value) < 1 ? 5 : 2)
        }
        let measures: [(String, (ArmResult) -> String?)] = [
            (self.say("Units", "Unidades"), { self.format.whole($0.units) }),
            (self.say("Value", "Valor"), { $0.value.map(number) }),
            (
                self.say("Standard deviation", "Desviación estándar"),
                { $0.variance.map { number($0.squareRoot()) } }
            ),
            (
                self.say("Difference, sequential", "Diferencia, secuencial"),
                { self.format.interval($0.difference, number) }
            ),
            (
                self.say("Relative lift, sequential", "Cambio relativo, secuencial"),
                { self.format.interval($0.lift) { self.format.change($0, digits: 2) } }
            ),
            (self.say("p, sequential", "p, secuencial"), { $0.pValue.map(self.pValue) }),
            (
                self.say("Difference, Welch", "Diferencia, Welch"),
                { self.format.interval($0.welch, number) }
            ),
            ("p, Welch", { $0.welchPValue.map(self.pValue) }),
            (
                self.say("Chance to win", "Probabilidad de ganar"),
                { $0.chanceToWin.map(self.wording.chance) }
            ),
        ]
        let rows = measures.map { name, text in [name] + arms.map { text($0) ?? "–" } }
        let goal = self.experiment.plan.goal?.text ?? ""
        return self.figures(
            goal,
            [goal] + arms.map(\.variation),
            rows.filter { $0.dropFirst().contains { $0 != "–" } }
        )
    }

    private func quality(_ quality: DataQuality) -> HTML {
        let title = self.say("Data quality", "Calidad de los datos")
        let counts = [
            (
                self.say(
                    "Units in several variations, excluded",
                    "Unidades en varias variaciones, excluidas"
                ), quality.multipleExposures
            ),
            (self.say("Repeated exposures", "Exposiciones repetidas"), quality.repeatedExposures),
            (
                self.say(
                    "Units with outcomes but no exposure",
                    "Unidades con resultados y sin exposición"
                ), quality.unexposedUnits
            ),
            (
                self.say("Units moved to another variation", "Unidades movidas a otra variación"),
                quality.movedUnits &+ quality.reassignedUnits
            ),
            (
                self.say(
                    "Outcomes before the exposure, excluded",
                    "Resultados antes de la exposición, excluidos"
                ), quality.outcomesBeforeExposure
            ),
            (
                self.say(
                    "Outcomes after the window, excluded",
                    "Resultados después de la ventana, excluidos"
                ), quality.outcomesAfterWindow
            ),
            (self.say("Late events, excluded", "Eventos tardíos, excluidos"), quality.lateEvents),
            (
                self.say("Events dropped at a limit", "Eventos descartados por un límite"),
                quality.droppedEvents
            ),
        ]
        let alarm = self.pValue(DataQuality.sampleRatioAlpha)
        let ratio = [
            self.say(
                "Sample ratio: p of χ², alarm below \(alarm)",
                "Proporción de la muestra: p de χ², alarma bajo \(alarm)"
            ),
            quality.sampleRatioPValue.map(self.pValue) ?? "–",
        ]
        return self.figures(
            title,
            [title, self.say("Value", "Valor")],
            [ratio] + counts.map { [$0, self.format.whole($1)] }
        )
    }

    private func pValue(_ value: Double) -> String {
        (value < 0.0001 ? "<\u{A0}" : "") + self.format.decimal(max(value, 0.0001), digits: 4)
    }
}
