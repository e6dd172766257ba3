internal import Experiments
internal import Flags
internal import Markup

/// The guardrails in a form that starts a release or an experiment.
struct GuardrailFields: PanelView {
    /// What the limit of a guardrail means.
    private enum Test: String {
        case margin, threshold, query
    }

    let context: PanelContext
    var isRelease = false
    var serversOnly = false

    func html(_ guardrails: [Guardrail] = []) -> HTML {
        let rows = self.repeated(
            guardrails.isEmpty ? [Guardrail()] : guardrails,
            blank: Guardrail(),
            id: "new-guardrail",
            add: "Guardrail",
            self.row
        )
        let hint = self.say(
            "Optional. Your application must report the metric; add “lower” to your own if less is better, or “higher” if more is. Against the control group, 10% is relative, 0.5pp is percentage points, and no limit means any significant harm, with a default tolerance to pass.",
            "Opcional. Tu aplicación debe reportar la métrica; agrega «lower» a una propia si menos es mejor, o «higher» si más es mejor. Frente al grupo de control, 10% es relativo, 0.5pp son puntos porcentuales, y sin límite cuenta cualquier daño significativo, con una tolerancia predeterminada para cumplirse."
        )
        return """
            <fieldset class="guards"><legend class="field">Guardrails</legend><small>\(hint)</small>\(rows)</fieldset>
            <label><input type="checkbox" name="servers_only"\(if: self.serversOnly, " checked")> \
            \(self.say("Count only reports of servers, not of web pages and apps", "Contar solo reportes de servidores, no de páginas web ni apps"))</label>
            \(HTML.datalist("metrics", [FlagMetric.errorRate, .latency, .conversion, .feedback].map(\.text) + self.earlierMetrics.map(\.guardrailText)))
            """
    }

    /// The guardrails of a form, without its empty rows.
    func read(_ form: PanelForm) throws -> [Guardrail] {
        try form.groups("guardrail").filter { !$0["guardrail"].isEmpty || !$0["limit"].isEmpty }
            .map(self.guardrail)
    }

    private func guardrail(_ row: PanelForm) throws -> Guardrail {
        let (subject, limit) = (row["guardrail"], try self.amount(row["limit"]))
        var guardrail = Guardrail(
            action: Guardrail.Action(rawValue: row["breach"]) ?? .rollback,
            pauseOnPrediction: row["prediction"] == "pause"
        )
        switch (Test(rawValue: row["test"]) ?? .margin, limit) {
        case (.margin, _):
            let metric = try self.metric(subject, isGuardrail: true)
            let change = try limit?.change(of: metric)
            (guardrail.metric, guardrail.margin, guardrail.relative) = (
                metric, change?.size, change?.isRelative ?? false
            )
        case (.threshold, let limit?):
            let metric = try self.metric(subject, isGuardrail: true)
            (guardrail.metric, guardrail.threshold) = (metric, try limit.value(of: metric))
        case (.query, let limit?): (guardrail.query, guardrail.threshold) = (subject, limit.number)
        case (_, nil):
            throw InputError(
                self.say(
                    "Enter a limit for the guardrail “\(subject)”.",
                    "Indica un límite para el guardrail «\(subject)»."
                )
            )
        }
        try guardrail.validate()
        return guardrail
    }

    /// Reads a metric in the notation of the command line.
    func metric(_ text: String, isGuardrail: Bool = false) throws -> FlagMetric {
        do {
            return try isGuardrail ? FlagMetric(guardrailText: text) : FlagMetric(text: text)
        } catch {
            guard error.phrase[self.format.language] == nil
            else { throw error }
            throw InputError("«\(text)» no es una métrica como \(Self.examples).")
        }
    }

    private static var examples: String {
        [
            FlagMetric.conversion, .errorRate, .latency,
            FlagMetric(event: "order_value", aggregation: .sum),
        ].map(\.text).joined(separator: ", ")
    }

    private func row(_ guardrail: Guardrail) -> HTML {
        let tests: [(Test, String)] = [
            (.margin, self.say("Worse than control by", "Peor que el control por")),
            (.threshold, self.say("Worse than a fixed value", "Peor que un valor fijo")),
            (.query, self.say("Prometheus query above", "Consulta Prometheus sobre")),
        ]
        let test: Test =
            !guardrail.query.isEmpty ? .query : guardrail.threshold != nil ? .threshold : .margin
        let unit = guardrail.metric?.unit ?? .plain
        let limit =
            guardrail.threshold.map { MetricAmount($0, unit) }
            ?? guardrail.margin.map {
                MetricAmount($0, guardrail.relative ? .percent : unit == .percent ? .points : unit)
            }
        let actions = [
            ("rollback", self.say("Roll back", "Hacer rollback")),
            ("pause", self.isRelease ? self.say("Pause", "Pausar") : self.say("Stop", "Detener")),
            ("warn", self.say("Only warn", "Solo avisar")),
        ]
        return """
            \(HTML.field(self.say("Metric or query", "Métrica o consulta"), "guardrail", guardrail.metric?.guardrailText ?? guardrail.query, "list=\"metrics\" class=\"code\""))\
            \(HTML.choice(self.say("Breached if", "Se incumple si"), "test", tests.map { ($0.rawValue, $1) }, chosen: test.rawValue))\
            \(HTML.field(self.say("Limit", "Límite"), "limit", limit?.text ?? "", "placeholder=\"10%, 0.5pp, 250ms\""))\
            \(HTML.choice(self.say("On a breach", "Si se incumple"), "breach", actions, chosen: guardrail.action.rawValue))\
            \(HTML.choice(self.say("On a predicted breach", "Si se prevé que se incumpla"), "prediction", Array(actions.dropFirst()), chosen: guardrail.pauseOnPrediction ? "pause" : "warn"))
            """
    }
}
