internal import BanderaClientProtocol
internal import BanderaWire
internal import Experiments
internal import Flags
internal import Service

/// Starts a release.
struct ReleaseStartAction: PanelAction {
    static let name = "release-start"
    static let right = AccessAction.release
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        let (handover, flag) =
            try form.has("experiment")
            ? ExperimentStopAction(context: self.context).handover(form)
            : ([], self.flag(named: form["key"]))
        let plan = ReleasePlan(
            steps: try self.steps(form, for: flag),
            guardrails: try GuardrailFields(context: self.context).read(form),
            serversOnly: form.has("servers_only")
        )
        guard let last = plan.steps.last else {
            throw InputError(
                self.say(
                    "Name at least one step or region.",
                    "Indica al menos un paso o una región."
                )
            )
        }
        guard last.approvals == 0 else {
            throw InputError(
                self.say(
                    "A step takes effect first and then waits. To have the last step approved, put the approvals into the step before it.",
                    "Un paso primero se aplica y luego espera. Para aprobar el último paso, pon las aprobaciones en el paso anterior."
                )
            )
        }
        var writes = try self.writes(
            starting: .startRelease(self.environment, flag.key, plan),
            of: flag
        )
        if !handover.isEmpty {
            writes = handover + writes.map { WriteRequest(command: $0.command) }
        }
        let steps = ReleaseWords(context: self.context).plan(plan)
        let advice = self.wording.advice(
            on: plan.guardrails,
            lastRollout: plan.steps.compactMap(\.rollout).last
        ).map { " " + $0 }.joined()
        return PanelChange(
            title: self.say(
                "Start the release of \(flag.key)",
                "Iniciar el lanzamiento de \(flag.key)"
            ),
            verb: self.here("Start", "Iniciar"),
            writes: writes,
            effect: self.say("Steps: ", "Pasos: ") + steps + advice,
            destination: { _ in self.link(.releases) }
        )
    }

    /// A release or an experiment needs a flag that is on: any other is first turned on at 0 %.
    func writes(starting start: Command, of flag: Flag) throws -> [WriteRequest] {
        guard !flag.isOn, flag.release == nil else {
            return [WriteRequest(command: start, basedOn: flag.revision)]
        }
        var definition = try FlagSwitchAction(context: self.context).definition(
            of: flag,
            isOn: true
        )
        definition.rollout = .none
        guard self.hasChangeSets || self.store.environment(self.environment)?.approvals ?? 0 == 0
        else {
            throw InputError(
                self.say(
                    "\(flag.key) is off, and this environment requires approvals. Turn it on at 0 % first; start when that is approved.",
                    "\(flag.key) está apagado y este entorno requiere aprobaciones. Primero enciéndelo al 0 %; inicia cuando se apruebe."
                ),
                code: .failedPrecondition
            )
        }
        return try self.writes(making: flag, definition) + [WriteRequest(command: start)]
    }

    private func steps(_ form: PanelForm, for flag: Flag) throws -> [ReleaseStep] {
        switch form["plan"] {
        case "custom":
            let rows = form.groups("rollout").filter { row in
                ["rollout", "hold", "approvals", "evaluations"].contains { !row[$0].isEmpty }
            }
            return try rows.map(self.step)
        case "regions":
            let regions = form["regions"].split { ",; ".contains($0) }
            return regions.enumerated().map { index, region in
                var step = ReleaseStep(
                    percent: 100,
                    minutes: index == regions.count - 1 ? 0 : 1_440
                )
                // A wave adds to the regions of the audience, so the first step replaces them instead.
                if index == 0, !flag.audience.regions.isEmpty {
                    step.audience = flag.audience
                    step.audience?.regions = [String(region)]
                } else {
                    step.regions = [String(region)]
                }
                return step
            }
        default:
            // Steps below the current percentage would take the feature away from some users.
            let plan: ReleasePlan = form["plan"] == "quick" ? .quick : .careful
            return plan.steps.filter { !flag.isOn || $0.rollout ?? flag.rollout >= flag.rollout }
        }
    }

    private func step(_ row: PanelForm) throws -> ReleaseStep {
        var step = ReleaseStep(rollout: try self.percentage(row["rollout"]))
        let milliseconds = try self.milliseconds(row["hold"])
        guard let approvals = UInt32("0" + row["approvals"]),
            let evaluations = UInt64("0" + row["evaluations"])
        else {
            throw InputError(
                self.say(
                    "Write approvals and evaluations with digits only.",
                    "Escribe las aprobaciones y las evaluaciones solo con dígitos."
                )
            )
        }
        (step.holdMilliseconds, step.approvals, step.evaluationsMin) = (
            milliseconds, approvals, evaluations
        )
        return step
    }
}

extension PanelView {
    /// Reads a duration: `30m`, `2 h`; 0 if the text is empty.
    func milliseconds(_ text: String) throws -> Int64 {
        let hold = text.lowercased().filter { $0 != " " }.replacing("min", with: "m")
        guard let milliseconds = hold.isEmpty ? 0 : try? HoldText.milliseconds(hold) else {
            throw InputError(
                self.say(
                    "“\(text)” is not a duration such as 30m, 2h or 1d.",
                    "«\(text)» no es una duración como 30m, 2h o 1d."
                )
            )
        }
        return milliseconds
    }
}

extension ReleasePlan {
    static let careful = ReleasePlan(steps: [
        ReleaseStep(percent: 5, minutes: 1_440),
        ReleaseStep(percent: 25, minutes: 1_440, approvals: 1),
        ReleaseStep(percent: 50, minutes: 2_880), ReleaseStep(percent: 100),
    ])
    static let quick = ReleasePlan(steps: [
        ReleaseStep(percent: 10, minutes: 30), ReleaseStep(percent: 50, minutes: 60),
        ReleaseStep(percent: 100),
    ])
}

extension ReleaseStep {
    fileprivate init(percent: UInt32, minutes: Int64 = 0, approvals: UInt32 = 0) {
        self.init(
            rollout: RolloutPercentage(thousandths: percent * 1_000),
            holdMilliseconds: minutes * 60_000,
            approvals: approvals
        )
    }
}
