internal import Experiments
internal import Flags
internal import Markup

/// The guardrails of a running release, each with the part of its limit that is used.
struct GuardrailMeters: PanelView {
    let context: PanelContext
    let guardrails: [Guardrail]
    /// `nil` while the node cannot analyze the release.
    let measurement: Experiment?

    private var wording: ExperimentWording { self.wording(for: self.measurement?.plan) }

    var html: HTML {
        let results = self.measurement?.result?.guardrails ?? []
        let rows =
            results.isEmpty
            ? self.guardrails.map { self.row($0, nil) } : results.map { self.row($0.guardrail, $0) }
        return "<ul class=\"waits meters\">\(rows)</ul>"
    }

    private func row(_ guardrail: Guardrail, _ result: GuardrailResult?) -> HTML {
        let icon = result?.icon ?? .clock
        let breach =
            switch guardrail.action {
            case .rollback: self.say("or it rolls back", "o hace rollback")
            case .pause: self.say("or it pauses", "o se pausa")
            case .warn: self.say("or it warns", "o avisa")
            }
        let width = Int(min(1, max(0, result.flatMap(Self.used) ?? 0)) * 100)
        return """
            <li class="\(icon.rawValue)">\(icon: icon)<span>\(self.wording.name(guardrail))<small>\(self.wording.limit(guardrail)), \(breach)</small>\(result.map(self.detail) ?? "")</span>\
            <svg class="bar" aria-hidden="true"><rect width="100%" height="100%"/><rect class="v" width="\(width)%" height="100%"/></svg>\
            <p class="num">\(self.state(result))</p></li>
            """
    }

    private func state(_ result: GuardrailResult?) -> HTML {
        guard let result, result.status != .notApplicable else {
            return result == nil
                ? self.tell("no data yet", "aún sin datos")
                : self.tell("no group to compare", "sin grupo para comparar")
        }
        let status = self.measurement.map {
            GuardrailsView(context: self.context).state(result, in: $0)
        }
        guard let reading = self.reading(result) else { return "\(status ?? "")" }
        return "\(self.say("now", "ahora")) <b>\(reading)</b><small>\(status ?? "")</small>"
    }

    /// The slice, and the values of both groups where the reading is their difference.
    private func detail(_ result: GuardrailResult) -> HTML {
        var parts = [self.wording.slice(of: self.named(result))].compactMap(\.self)
        if result.guardrail.threshold == nil, result.value != nil, result.controlValue != nil {
            let feature = self.wording.value(result.value, of: result.guardrail.metric)
            let control = self.wording.value(result.controlValue, of: result.guardrail.metric)
            parts.append(
                self.say(
                    "\(feature) with the feature, \(control) without",
                    "\(feature) con la función, \(control) sin ella"
                )
            )
        }
        return "\(if: !parts.isEmpty, "<small>\(parts.joined(separator: ": "))</small>")"
    }

    /// The measurement in the terms of the limit.
    private func reading(_ result: GuardrailResult) -> String? {
        let guardrail = result.guardrail
        guard let value = result.value else { return nil }
        if let share = guardrail.exceedance {
            return self.wording.value(value, of: share.metric)
                + self.say(" beyond it", " lo excede")
        }
        guard guardrail.threshold == nil else {
            return self.wording.value(value, of: guardrail.metric)
        }
        guard let control = result.controlValue else { return nil }
        return guardrail.relative && control != 0
            ? self.wording.lift((value - control) / abs(control))
            : self.wording.difference(value - control, of: guardrail.metric)
    }

    /// The measured harm as a share of the limit; `nil` if it is unknown.
    static func used(_ result: GuardrailResult) -> Double? {
        guard result.status != .breached else { return 1 }
        guard let value = result.value else { return nil }
        let guardrail = result.guardrail.exceedance ?? result.guardrail
        let isMaximum = guardrail.metric?.lowerIsBetter ?? true
        var share = Double.nan
        if let threshold = guardrail.threshold {
            share = isMaximum ? value / threshold : threshold / value
        } else if let control = result.controlValue {
            let margin = guardrail.margin.map { guardrail.relative ? $0 * abs(control) : $0 }
            share =
                (isMaximum ? value - control : control - value)
                / (margin ?? result.tolerance ?? .nan)
        }
        return share.isNaN ? nil : share
    }
}
