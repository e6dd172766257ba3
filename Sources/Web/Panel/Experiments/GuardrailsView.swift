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
                detail: wording.evidence(
                    self.named(result),
                    isRelease: experiment.isRelease,
                    advises: experiment.isRunning
                ),
                answer: self.state(result, in: experiment)
            )
        }
        return .checks(rows)
    }

    /// The state of a guardrail in a few words; in a release, the reason why it has not passed.
    func state(_ result: GuardrailResult, in experiment: Experiment) -> String {
        guard experiment.isRelease, result.status != .breached, let reason = result.reason else {
            return result.status == .unknown
                ? self.say("too early to say", "aún no se sabe") : self.wording.name(result.status)
        }
        return switch reason {
        case .unproven: self.say("no sign of harm", "sin señales de daño")
        case .newUnits where experiment.plan.unit == "company":
            self.say("waits for more companies", "espera más empresas")
        case .newUnits: self.say("waits for more users", "espera más usuarios")
        case .proofRequired: self.say("waits for proof", "espera la prueba")
        case .valuesUnderWay, .silence: self.say("waits for reports", "espera reportes")
        case .noData: self.say("no data yet", "aún sin datos")
        case .missingValues, .extraEvaluations, .unexposedUnits, .cap:
            self.say("the data may hide harm", "los datos pueden ocultar un daño")
        case .overLimit: self.say("over the limit", "supera el límite")
        case .outage: self.say("both groups are over the limit", "ambos grupos superan el límite")
        case .pointsToHarm, .worseThanBefore, .massFailure:
            self.say("points to harm", "apunta a un daño")
        }
    }

    /// Newest first, without the routine decisions of a bandit.
    func decisions(of experiment: Experiment, limit: Int = ExperimentLimits.decisionsMax) -> HTML {
        let rows = experiment.decisions.filter { $0.cause != .periodEnded }.suffix(limit).reversed()
            .map { decision -> HTML in
                "<li>\(self.format.time(decision.time))<span>\(self.sentence(decision, of: experiment))</span></li>"
            }
        return "\(if: !rows.isEmpty, "<ol class=\"log latest\">\(rows)</ol>")"
    }

    /// What the step of a guarded release still needs from its guardrails; `nil` if it needs nothing.
    func missing(for experiment: Experiment?) -> String? {
        guard let experiment, let result = experiment.result else {
            return self.say("no data yet", "aún sin datos")
        }
        return switch result.recommendation {
        case .ship: nil
        case .guardrailBreached: self.wording.name(.breached)
        case .brokenSplit, .multipleExposures:
            self.say("groups not comparable", "grupos no comparables")
        case .noExposures: self.say("no exposures reported", "sin exposiciones reportadas")
        default:
            result.guardrails.filter { !$0.permitsProgress }.max { $0.severity < $1.severity }
                .map { self.wait(for: $0, in: experiment) }
                ?? self.say("more evidence needed", "falta evidencia")
        }
    }

    /// Why a guardrail holds the step, in which slice, and until when.
    private func wait(for result: GuardrailResult, in experiment: Experiment) -> String {
        let slice = self.wording.slice(of: self.named(result)).map { $0 + ": " } ?? ""
        let until =
            result.reason == .newUnits
            ? self.say(", at most until ", ", como máximo hasta el ")
            : self.say(", until about ", ", aproximadamente hasta el ")
        let end = result.waitsUntil.map { until + self.format.moment($0) } ?? ""
        return slice + self.state(result, in: experiment) + end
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
        case .undecided, .unknown: self.reason == .unproven ? .info : .clock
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
