internal import Experiments
internal import Flags
internal import Markup

/// How an experiment developed: its intervals by day, or the traffic of a bandit.
struct ExperimentHistory: PanelView {
    let context: PanelContext
    let experiment: Experiment

    private var wording: ExperimentWording { self.wording(for: self.experiment.plan) }
    private var names: [String] { self.experiment.plan.variations.map(\.variation) }

    var title: String {
        self.experiment.plan.bandit == nil
            ? self.say("Confidence by day", "Confianza por día")
            : self.say("Traffic by period", "Tráfico por periodo")
    }

    var html: HTML {
        guard self.experiment.plan.bandit == nil else { return self.traffic }
        let charts = self.names.dropFirst().compactMap(self.chart)
        guard !charts.isEmpty else {
            let hasResult = self.experiment.result?.goal.contains { $0.lift != nil } == true
            let soon = self.say(
                "So far there is one measurement, shown above. From the next full day on, a chart shows how the range narrows.",
                "Por ahora hay una sola medición, la de arriba. Desde el próximo día completo, una gráfica muestra cómo se estrecha el rango."
            )
            return "\(if: hasResult && self.experiment.isRunning, "<p>\(soon)</p>")"
        }
        let legend = self.say(
            "Each day adds a bar. Gray is undecided, green is better than the control group, and red is worse.",
            "Cada día agrega una barra. Gris es sin definir, verde es mejor que el grupo de control y rojo es peor."
        )
        return "<small>\(legend)</small><div class=\"charts\">\(charts)</div>"
    }

    private func chart(_ name: String) -> HTML? {
        let chart = ConfidenceChart(self.experiment, variation: name, format: self.format)
        guard chart.points.count > 1 else { return nil }
        let label = [name, self.experiment.control].map { self.wording.quoted(variation: $0) }
            .joined(separator: self.say(" against ", " frente a "))
        let table = self.figures(
            label,
            [
                self.say("Day", "Día"), self.say("Measured", "Medido"),
                self.say("At least", "Mínimo"), self.say("At most", "Máximo"),
            ],
            chart.points.map {
                [$0.label]
                    + [$0.lift.estimate, $0.lift.lower, $0.lift.upper].map {
                        self.format.change($0)
                    }
            }
        )
        return """
            <figure class="chart"><figcaption><h3>\(label)</h3></figcaption><div class="plot">\(chart.svg(label: label))</div>
            <details class="data"><summary>\(self.say("Table", "Tabla"))</summary>\(table)</details></figure>
            """
    }

    private var traffic: HTML {
        let rows = self.experiment.decisions.filter { $0.cause == .periodEnded }.reversed().map {
            decision in
            [self.format.moment(decision.time)]
                + decision.weights.map {
                    self.format.percent(Double($0.weight) / Double(WeightedVariation.total))
                }
        }
        return
            "\(if: !rows.isEmpty, self.figures(self.title, [self.say("From", "Desde")] + self.names, rows))"
    }
}
