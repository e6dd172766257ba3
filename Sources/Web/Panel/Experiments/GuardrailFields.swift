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
    /// The options are `nil` if the form has no such choice.
    var serversOnly: Bool? = false
    var requireProof: Bool?
    /// Keeps the IDs of several sets of inputs on one page apart.
    var id = "guardrail"

    /// The common guardrails as sentences; all others, and the options, are folded.
    func html(_ guardrails: [Guardrail] = []) -> HTML {
        var others = guardrails
        let sentences = GuardrailSentence.allCases.map { sentence -> HTML in
            let index = others.firstIndex(where: sentence.says)
            return self.row(sentence, index.map { others.remove(at: $0) })
        }
        let hint = self.say(
            "An empty limit is not checked. Your application must report what is checked.",
            "Un límite vacío no se revisa. Tu aplicación debe reportar lo que se revisa."
        )
        return """
            <fieldset class="guards"><legend class="field">Guardrails</legend><small>\(hint)</small>
            <ul class="sentences">\(sentences)</ul>\(self.more(others))</fieldset>
            """
    }

    private func more(_ guardrails: [Guardrail]) -> HTML {
        // Without scripts, only the empty row can add a guardrail.
        let rows = self.repeated(
            guardrails + [Guardrail()],
            blank: Guardrail(),
            id: "new-\(self.id)",
            add: "Guardrail",
            self.row
        )
        let hint = self.say(
            "Add “lower” to your own metric if less is better, or “higher” if more is. Against the control group, 10% is relative, 0.5pp is percentage points, and no limit means any significant harm.",
            "Agrega «lower» a una métrica propia si menos es mejor, o «higher» si más es mejor. Frente al grupo de control, 10% es relativo, 0.5pp son puntos porcentuales, y sin límite cuenta cualquier daño significativo."
        )
        let proof = self.option(
            "require_proof",
            self.requireProof == true,
            self.say(
                "Wait for proof that there is no harm (each step can need thousands of users)",
                "Esperar la prueba de que no hay daño (cada paso puede necesitar miles de usuarios)"
            )
        )
        let servers = self.option(
            "servers_only",
            self.serversOnly == true,
            self.say(
                "Count only reports of servers, not of web pages and apps",
                "Contar solo reportes de servidores, no de páginas web ni apps"
            )
        )
        let metrics =
            [FlagMetric.errorRate, .latency, .conversion, .feedback].map(\.text)
            + self.earlierMetrics.map(\.guardrailText)
        let isOpen = !guardrails.isEmpty || self.serversOnly == true || self.requireProof == true
        return """
            <details class="fold"\(if: isOpen, " open")><summary>\(self.say("More: other metrics and options", "Más: otras métricas y opciones"))</summary>
            <small>\(hint)</small>\(rows)\(if: self.requireProof != nil, proof)\(if: self.serversOnly != nil, servers)
            \(HTML.datalist("\(self.id)-metrics", metrics))</details>
            """
    }

    /// The guardrails of a form, without its empty rows and its sentences without a limit.
    func read(_ form: PanelForm) throws -> [Guardrail] {
        try form.groups("guardrail")
            .filter { !$0["limit"].isEmpty || !$0["guardrail"].isEmpty && !$0.has("limit_unit") }
            .map(self.guardrail)
    }

    private func guardrail(_ row: PanelForm) throws -> Guardrail {
        try self.checkIsUnambiguous(row["limit"])
        let unit = row["limit"].last?.isNumber == true ? row["limit_unit"] : ""
        let (subject, limit) = (row["guardrail"], try self.amount(row["limit"] + unit))
        var guardrail = Guardrail(
            action: Guardrail.Action(rawValue: row["breach"]) ?? .rollback,
            pauseOnPrediction: row["prediction"] == "pause",
            offForCompany: row.has("off_for_company")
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

    private var actions: [(String, String)] {
        [
            ("rollback", self.say("Roll back", "Hacer rollback")),
            ("pause", self.isRelease ? self.say("Pause", "Pausar") : self.say("Stop", "Detener")),
            ("warn", self.say("Only warn", "Solo avisar")),
        ]
    }

    private func option(_ name: String, _ isOn: Bool, _ label: String) -> HTML {
        "<label class=\"option\"><input type=\"checkbox\" name=\"\(name)\"\(if: isOn, " checked")> \(label)</label>"
    }

    /// Only a release can go on without one company.
    private func companyOption(_ guardrail: Guardrail?) -> HTML {
        let label = self.say(
            "If only one company is harmed, turn it off for that company and pause",
            "Si solo una empresa sufre el daño, apagar la función para ella y pausar"
        )
        let option = self.option("off_for_company", guardrail?.offForCompany == true, label)
        return self.isRelease ? option : ""
    }

    private func row(_ sentence: GuardrailSentence, _ guardrail: Guardrail?) -> HTML {
        let (before, after) = sentence.words { self.say($0, $1) }
        let test: Test = sentence.isThreshold ? .threshold : .margin
        let hidden = HTML.hidden([
            ("guardrail", sentence.metric.guardrailText), ("test", test.rawValue),
            ("limit_unit", sentence.unit.rawValue),
        ])
        let actions = HTML.options(self.actions, chosen: (guardrail?.action ?? .rollback).rawValue)
        return """
            <li>\(hidden)<label>\(before) <input name="limit" value="\(guardrail.map(sentence.limit) ?? "")" \
            inputmode="decimal" autocomplete="off" placeholder="–"> \(after)</label>\
            <div class="then"><label>\(self.say("Then", "Entonces")) <select name="breach">\(actions)</select></label>\
            \(self.companyOption(guardrail))</div></li>
            """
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
        let actions = self.actions
        return """
            \(HTML.field(self.say("Metric or query", "Métrica o consulta"), "guardrail", guardrail.metric?.guardrailText ?? guardrail.query, "list=\"\(self.id)-metrics\" class=\"code\""))\
            \(HTML.choice(self.say("Breached if", "Se incumple si"), "test", tests.map { ($0.rawValue, $1) }, chosen: test.rawValue))\
            \(HTML.field(self.say("Limit", "Límite"), "limit", limit?.text ?? "", "placeholder=\"10%, 0.5pp, 250ms\""))\
            \(HTML.choice(self.say("On a breach", "Si se incumple"), "breach", actions, chosen: guardrail.action.rawValue))\
            \(HTML.choice(self.say("On a predicted breach", "Si se prevé que se incumpla"), "prediction", Array(actions.dropFirst()), chosen: guardrail.pauseOnPrediction ? "pause" : "warn"))\
            \(self.companyOption(guardrail))
            """
    }
}
