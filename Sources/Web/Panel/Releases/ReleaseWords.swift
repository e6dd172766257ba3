internal import BanderaReleases
internal import Flags
internal import Markup
internal import Views

/// Releases and their steps, in words.
struct ReleaseWords: PanelView {
    let context: PanelContext

    /// What a step sets: `25 %`, `100 %, MX`.
    func target(_ step: ReleaseStep) -> String {
        let audience = step.audience.map(self.flagWords.audience).map {
            $0.isEmpty ? [self.say("everybody", "todos")] : $0
        }
        let waves = self.flagWords.audience(Audience(regions: step.regions))
        let parts = [step.rollout.map(self.flagWords.percent) ?? ""] + waves + (audience ?? [])
        let text = parts.filter { !$0.isEmpty }.joined(separator: ", ")
        return text.isEmpty ? self.say("No change", "Sin cambio") : text
    }

    /// What a step waits for: `for 1 d, 1 approval`.
    func gate(_ step: ReleaseStep) -> String {
        var parts: [String] = []
        if step.holdMilliseconds > 0 {
            parts.append(
                self.say("for ", "por ") + self.format.duration(milliseconds: step.holdMilliseconds)
            )
        }
        if step.isManual {
            parts.append(self.say("until somebody approves", "hasta que alguien apruebe"))
        }
        if step.approvals > 0 { parts.append(self.approvals(step.approvals)) }
        if step.evaluationsMin > 0 { parts.append(self.evaluations(step.evaluationsMin)) }
        return parts.joined(separator: ", ")
    }

    func approvals(_ number: UInt32) -> String {
        self.count(number, ("approval", "approvals"), ("aprobación", "aprobaciones"))
    }

    func evaluations(_ number: UInt64) -> String {
        self.count(number, ("evaluation", "evaluations"), ("evaluación", "evaluaciones"))
    }

    func plan(_ plan: ReleasePlan) -> String {
        let steps = plan.steps.map { "\(self.target($0)) \(self.gate($0))".trimmed }.joined(
            separator: " → "
        )
        var rules = GuardrailsView(context: self.context).rules(plan.guardrails)
        if plan.requireProof {
            rules.append(
                self.say(
                    "Each step waits for proof that there is no harm.",
                    "Cada paso espera la prueba de que no hay daño."
                )
            )
        }
        if plan.serversOnly {
            rules.append(
                self.say(
                    "Only reports of servers count.",
                    "Solo cuentan los reportes de servidores."
                )
            )
        }
        if !plan.hours.isEmpty {
            rules.append(
                self.say(
                    "Steps begin \(plan.hours).",
                    "Los pasos empiezan en el horario \(plan.hours)."
                )
            )
        }
        return rules.isEmpty ? steps : steps + ". " + rules.joined(separator: " ")
    }

    func position(_ release: Release) -> String {
        let (number, all) = (Int(release.step) + 1, release.plan.steps.count)
        return self.say("step \(number) of \(all)", "paso \(number) de \(all)")
    }

    func state(_ state: Release.State) -> (icon: PanelIcon, name: String) {
        switch state {
        case .running: (.release, self.say("Running", "En curso"))
        case .paused: (.paused, self.say("Paused", "En pausa"))
        case .completed: (.completed, self.say("Completed", "Terminado"))
        case .aborted: (.stop, self.say("Aborted", "Abortado"))
        case .rolledBack: (.rolledBack, self.say("Rolled back", "Revertido"))
        }
    }

}

extension Release {
    /// The percentage of each step as a share; a step without one keeps that of the step before.
    var shares: [Double] {
        self.plan.steps.reduce(into: []) { $0.append($1.rollout?.share ?? $0.last ?? 1) }
    }

    /// When each step begins, and when the last one ends.
    ///
    /// Only the start of the current step is stored: the others follow from the holds.
    func schedule(at now: Timestamp) -> [Timestamp] {
        var starts = [self.startedAt]
        for (index, step) in self.plan.steps.enumerated() {
            if index == self.step, index > 0 { starts[index] = self.stepStartedAt }
            var end = starts[index].advanced(by: step.holdMilliseconds)
            if index == self.step {
                let paused = self.pausedAt.map { now.milliseconds(since: $0) } ?? 0
                end = max(
                    now,
                    self.stepStartedAt.advanced(by: step.holdMilliseconds).advanced(by: paused)
                )
            }
            end = self.plan.hours(after: index)?.opening(from: end) ?? end
            starts.append(index < self.step ? min(end, self.stepStartedAt) : end)
        }
        return starts
    }
}
