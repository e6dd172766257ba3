internal import Experiments
internal import Flags
internal import Markup

/// Guardrails: their rules, their states, and the decisions that they caused.
struct GuardrailsView: PanelView {
    let context: PanelContext

    var decisionsTitle: String { self.say("Automatic decisions", "Decisiones automáticas") }

    /// The guardrails of a release plan, as sentences.
    func rules(_ guardrails: [Guardrail]) -> [String] {
        guardrails.map { "Guardrail \(self.wording.rule($0, isRelease: true))." }
    }

    /// Each guardrail with its evidence in the current phase.
    func states(of experiment: Experiment) -> HTML {
        let wording = self.wording(for: experiment.plan)
        let rows = (experiment.result?.guardrails ?? []).map { result -> HTML in
            return .check(
                result.icon,
                wording.rule(result.guardrail, isRelease: experiment.isRelease),
                detail: wording.evidence(result, isRelease: experiment.isRelease),
                answer: result.status == .unknown
                    ? self.say("too early to say", "aún no se sabe") : wording.name(result.status)
            )
        }
        return .checks(rows)
    }

    /// Newest first, without the routine decisions of a bandit.
    func decisions(of experiment: Experiment, limit: Int = ExperimentLimits.decisionsMax) -> HTML {
        let rows = experiment.decisions.filter { $0.cause != .periodEnded }.suffix(limit).reversed()
            .map { decision -> HTML in
                "<li>\(self.format.time(decision.time))<span>\(self.wording(for: experiment.plan).sentence(decision, of: experiment))</span></li>"
            }
        return "\(if: !rows.isEmpty, "<ol class=\"log latest\">\(rows)</ol>")"
    }

    /// What the step of a guarded release still needs from its guardrails; `nil` if it needs nothing.
    func missing(for experiment: Experiment?) -> String? {
        guard let result = experiment?.result else {
            return self.say("no data yet", "aún sin datos")
        }
        return switch result.recommendation {
        case .ship: nil
        case .guardrailBreached: self.wording.name(.breached)
        case .brokenSplit, .multipleExposures:
            self.say("groups not comparable", "grupos no comparables")
        case .noExposures: self.say("no exposures reported", "sin exposiciones reportadas")
        default: self.say("more evidence needed", "falta evidencia")
        }
    }

    /// The evidence and the decisions of a running release.
    func summary(of experiment: Experiment) -> HTML {
        let decisions = self.decisions(of: experiment, limit: 3)
        return """
            <div class="guarded"><details class="fold"><summary>\(self.say("Evidence of the guardrails", "Evidencia de los guardrails"))</summary>\(self.states(of: experiment))</details>
            \(if: !decisions.text.isEmpty, "<h3>\(self.decisionsTitle)</h3>\(decisions)")
            <p class="after">\(self.reportLink(experiment.id))</p></div>
            """
    }

    func reportLink(_ id: Revision) -> HTML {
        "<a href=\"\(self.link(toExperiment: id))\">\(self.say("Full report", "Informe completo"))</a>"
    }
}

extension GuardrailResult {
    /// The icon of its status; its name is also a color.
    var icon: PanelIcon {
        switch self.status {
        case .passed: .good
        case .breached: .bad
        case .predicted: .warn
        case .undecided, .unknown: .clock
        case .notApplicable: self.lacksControl ? .warn : .info
        }
    }
}

extension HTML {
    /// A row of `checks`.
    static func check(_ icon: PanelIcon, _ text: String, detail: String, answer: String) -> HTML {
        "<li class=\"\(icon.rawValue)\">\(icon: icon)<span>\(text)<small>\(detail)</small></span><b>\(answer)</b></li>"
    }

    /// A list of conditions with their answers; empty without rows.
    static func checks(_ rows: [HTML]) -> HTML {
        "\(if: !rows.isEmpty, "<ul class=\"waits criteria\">\(rows)</ul>")"
    }
}
