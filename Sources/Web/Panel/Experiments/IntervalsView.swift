internal import Experiments
internal import Flags
internal import Markup

/// The relative changes of the goal and the guardrails, on one axis.
struct IntervalsView: PanelView {
    private struct Row {
        let metric: FlagMetric
        let variation: String
        let change: ResultInterval?
        let tone: String
        let finding: String
    }

    let context: PanelContext
    let experiment: Experiment

    private var wording: ExperimentWording { self.wording(for: self.experiment.plan) }

    var html: HTML {
        let rows = self.goalRows + (self.experiment.result?.guardrails.compactMap(self.row) ?? [])
        guard rows.contains(where: { $0.change != nil }) else { return "" }
        let scale = IntervalScale(rows.compactMap(\.change))
        // Only four labels fit on a phone.
        let zero = scale.ticks.firstIndex(of: 0) ?? 0
        let shown = scale.ticks.indices.filter {
            scale.ticks.count <= 4 || ($0 - zero).isMultiple(of: 2)
        }
        let labels = shown.map { scale.ticks[$0] }.map { tick -> HTML in
            "<text x=\"\(Self.x(tick, scale))\" y=\"13\" text-anchor=\"middle\">\(tick == 0 ? "0" : self.format.change(tick))</text>"
        }
        return """
            <table class="forest"><thead><tr><th>\(self.say("Metric", "Métrica"))</th>\
            <th><span class="sr">\(self.say("Change", "Cambio"))</span><svg aria-hidden="true">\(labels)</svg></th>\
            <th class="r">\(self.say("Finding", "Resultado"))</th></tr></thead><tbody>\(each: rows, { self.html($0, scale) })</tbody></table>
            <p class="after">\(self.say(
                "Dot: the measured change. Bar: the range that very likely contains the true change. A bar across 0 has shown no difference.",
                "Punto: el cambio medido. Barra: el rango que muy probablemente contiene el cambio real. Si cruza el 0, no muestra una diferencia."
            ))</p>
            """
    }

    private var goalRows: [Row] {
        guard let goal = self.experiment.plan.goal, let result = self.experiment.result else {
            return []
        }
        return result.goal.dropFirst().map {
            Row(
                metric: goal,
                variation: $0.variation,
                change: $0.lift,
                tone: self.experiment.tone(of: $0),
                finding: self.wording.name($0.finding, in: result)
            )
        }
    }

    /// `nil` for a guardrail that makes no comparison.
    private func row(_ result: GuardrailResult) -> Row? {
        guard let metric = result.guardrail.metric, result.guardrail.threshold == nil else {
            return nil
        }
        let base = abs(result.controlValue ?? 0)
        let change = (base > 0 ? result.bounds : nil).map {
            ResultInterval(
                estimate: $0.estimate / base,
                lower: $0.lower / base,
                upper: $0.upper / base
            )
        }
        return Row(
            metric: metric,
            variation: result.variation,
            change: change,
            tone: result.status == .breached ? "worse" : "",
            finding: result.status == .unknown
                ? self.say("too early to say", "aún no se sabe") : self.wording.name(result.status)
        )
    }

    private func html(_ row: Row, _ scale: IntervalScale) -> HTML {
        let x = { Self.x($0, scale) }
        let bar = row.change.map { change -> HTML in
            """
            <line class="range" x1="\(x(change.lower))" x2="\(x(change.upper))" y1="50%" y2="50%"/>\
            <circle cx="\(x(change.estimate))" cy="50%" r="4"/>
            """
        }
        return """
            <tr><th scope="row">\(self.wording.name(row.metric))<small>\(self.wording.name(ofVariation: row.variation))</small></th>\
            <td><svg class="\(row.tone)" aria-hidden="true">\(bar ?? "")<line class="zero" x1="\(x(0))" x2="\(x(0))" y2="100%"/></svg>\
            <small class="num">\(self.format.interval(row.change) { self.format.change($0) })</small></td>\
            <td class="r">\(row.finding)</td></tr>
            """
    }

    private static func x(_ value: Double, _ scale: IntervalScale) -> String {
        scale.position(value, from: 8, to: 92) + "%"
    }
}
