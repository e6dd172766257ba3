internal import BanderaClientProtocol
internal import BanderaReleases
internal import Experiments
internal import Flags

/// Prints releases and previews of release plans.
enum ReleaseRendering {
    /// Releases, a row each.
    static func document(_ response: ReleasesResponse) -> Document {
        let table = Table(
            [
                .numbers("ID"), .words("FLAG"), .words("STATUS"),
                .words("STEP"), .words("CURRENT STEP"), .words("STARTED"),
                .words("ENDED"),
            ],
            rows: response.releases.map { release in
                [
                    release.id.description, release.flag.rawValue,
                    release.problem.isEmpty ? release.state.rawValue : "blocked",
                    self.number(release),
                    release.currentStep.map(PlanText.text) ?? "",
                    "\(release.startedAt.rfc3339) \(release.startedBy)",
                    release.finishedAt?.rfc3339 ?? "",
                ]
            }
        )
        return Document(table: table, json: response)
    }

    /// Named release plans, a row each.
    static func document(_ response: ReleasePlansResponse) -> Document {
        let table = Table(
            [
                .words("NAME"), .words("KIND"), .words("STEPS"), .words("GUARDRAILS"),
                .words("SETTINGS"),
            ],
            rows: response.releasePlans.map { named in
                [
                    named.name, named.isBuiltIn ? "built-in" : "saved",
                    named.plan.steps.map(PlanText.text).joined(separator: ", "),
                    named.plan.guardrails.map(\.text).joined(separator: "; "),
                    self.settings(named.plan).joined(separator: "; "),
                ]
            }
        )
        return Document(table: table, json: response)
    }

    /// A release with a row for each step.
    ///
    /// `evaluations` counts all that were ever reported for the flag. `measured` has the results
    /// of the guardrails.
    static func document(
        _ release: Release,
        evaluations: UInt64,
        measured: Experiment? = nil,
        now: Timestamp
    ) -> Document {
        let heading =
            "release \(release.id.description) of flag \(release.flag.rawValue): "
            + "\(release.state.rawValue), step \(self.number(release)) since "
            + "\(release.stepStartedAt.rfc3339)"
        let table = Table(
            [
                .numbers("STEP"), .words("PLAN"),
                .words("STATE"), .words("APPROVALS"),
            ],
            rows: release.plan.steps.enumerated().map { index, step in
                let approvals = release.approvals.filter { $0.step == index }
                return [
                    String(index + 1), PlanText.text(step), self.state(of: index, in: release),
                    approvals.map(\.actor).joined(separator: ", "),
                ]
            }
        )
        let waits = release.isUnfinished ? self.waits(release, evaluations, now: now) : ""
        let problem =
            release.problem.isEmpty
            ? ""
            : Table.printable(
                "problem: \(release.problem); take it over with '\(Invocation.current.suggesting("release resume \(release.flag)"))'"
            )
        let retry =
            release.state == .rolledBack
            ? "after a fix, '\(Invocation.current.suggesting("release retry \(release.flag)"))' starts again"
            : ""
        let lines =
            [heading, table.text, waits, problem] + self.settings(release.plan)
            + self.guardrails(of: release, measured) + [retry]
        let text = lines.filter { !$0.isEmpty }.joined(separator: "\n")
        return Document(text: text, json: release.document)
    }

    /// The change of a release with its steps counted from 1; `nil` for other objects.
    static func readable(_ difference: Difference) -> Difference? {
        guard difference.kind == ObjectHistoryRow.Kind.release.rawValue else { return nil }
        return Difference(
            kind: difference.kind,
            subject: difference.subject,
            before: self.readable(difference.before),
            after: self.readable(difference.after)
        )
    }

    private static func readable(_ document: Value) -> Value {
        guard let release = try? Release(document: document), case .object(let fields) = document
        else { return document }
        let approvals = release.approvals.map { "\($0.actor) at step \(Int($0.step) + 1)" }
        let shown: [String: Value] = [
            "step": .whole(Int(release.step) + 1), "approvals": .texts(approvals),
        ]
        return .object(fields.map { Value.Field(name: $0.name, value: shown[$0.name] ?? $0.value) })
    }

    /// The settings of a plan that differ from the defaults.
    private static func settings(_ plan: ReleasePlan) -> [String] {
        [
            plan.hours.isEmpty ? "" : "steps begin \(plan.hours)",
            plan.requireProof ? "each step waits for proof that there is no harm" : "",
            plan.serversOnly ? "only reports of servers count" : "",
        ].filter { !$0.isEmpty }
    }

    /// Whether the guardrails hold the step, and their evidence.
    private static func guardrails(of release: Release, _ measured: Experiment?) -> [String] {
        let rendering = ExperimentRendering(about: measured?.plan)
        guard let measured else { return [rendering.rules(release.plan.guardrails)] }
        let isHeld = release.isUnfinished && measured.result?.recommendation != .ship
        let isPaused = release.state == .paused
        let wait =
            isPaused
            ? "paused until '\(Invocation.current.suggesting("release resume \(release.flag)"))'; the flag keeps its rollout"
            : "waiting for the guardrails"
        let obstacles = release.isUnfinished ? rendering.wording.obstacles(measured) : []
        return [
            isHeld || isPaused
                ? "\(wait). \(rendering.wording.headline(measured))"
                : rendering.wording.companiesOff(measured).joined(),
            obstacles.map { rendering.item($0) }.joined(separator: "\n"),
            rendering.guardrails(measured),
            "'\(Invocation.current.suggesting("experiment show \(release.flag) --id \(release.id)"))' shows all decisions",
        ]
    }

    private static func number(_ release: Release) -> String {
        "\(Int(release.step) + 1) of \(release.plan.steps.count)"
    }

    private static func state(of index: Int, in release: Release) -> String {
        guard index != release.step else {
            return release.state == .completed ? "done" : release.state.rawValue
        }
        return index < release.step ? "done" : ""
    }

    /// What the step waits for.
    private static func waits(
        _ release: Release,
        _ evaluations: UInt64,
        now: Timestamp
    ) -> String {
        let known = max(evaluations, release.evaluationsBefore)
        let missing = release.gate(evaluations: known).description(at: now)
        return missing.isEmpty ? "" : "waiting for \(missing)"
    }

    /// The preview of a plan, a row for each step.
    static func document(_ answer: PreviewReleaseResponse) -> Document {
        let table = Table(
            [
                .numbers("STEP"), .words("EARLIEST START"),
                .numbers("ROLLOUT"), .words("AUDIENCE"),
                .words("WAITS FOR"),
            ],
            rows: answer.steps.map { step in
                [
                    String(step.step), step.earliestStart.rfc3339, "\(step.rollout) %",
                    FlagRendering.audience(step.audience),
                    self.conditions(step),
                ]
            }
        )
        let waits = answer.steps.contains { !self.conditions($0).isEmpty }
        let note = waits ? "\nwhile a step waits, the flag serves the rollout of that step" : ""
        let rules =
            answer.guardrails.isEmpty
            ? ""
            : "\n"
                + ExperimentRendering().rulesWithAdvice(
                    answer.guardrails,
                    lastRollout: answer.steps.last?.rollout
                )
        return Document(text: table.text + note + rules, json: answer)
    }

    /// What must happen before the next step starts.
    private static func conditions(_ step: PreviewedStep) -> String {
        var parts: [String] = []
        if step.earliestEnd > step.earliestStart { parts.append(step.earliestEnd.rfc3339) }
        if step.isManual { parts.append("a person") }
        if step.approvals > 0 {
            parts.append("\(step.approvals) \(step.approvals == 1 ? "approval" : "approvals")")
        }
        if step.evaluationsMin > 0 { parts.append("\(step.evaluationsMin) evaluations") }
        return parts.joined(separator: ", ")
    }
}
