internal import Advice
internal import BanderaClientProtocol
internal import BanderaWire
internal import Experiments
internal import Flags
internal import Views

/// Starts a release.
struct ReleaseStartAction: PanelAction {
    static let name = "release-start"
    static let right = AccessAction.release
    static let isProposable = true
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        let (handover, flag) =
            try form.has("experiment")
            ? ExperimentStopAction(context: self.context).handover(form)
            : ([], self.flag(named: form["key"]))
        let plan = ReleaseHoursField(context: self.context).apply(
            form,
            to: try ReleasePlanFields(context: self.context).read(form, for: flag)
        )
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
        )
        return PanelChange(
            title: self.say(
                "Start the release of \(flag.key)",
                "Iniciar el lanzamiento de \(flag.key)"
            ),
            verb: self.here("Start", "Iniciar"),
            writes: writes,
            effect: self.say("Steps: ", "Pasos: ") + steps,
            advice: advice,
            destination: { _ in self.link(.releases) }
        )
    }

    /// A release or an experiment needs a flag that is on: any other is first turned on at 0 %.
    func writes(starting start: Command, of flag: Flag) throws -> [WriteRequest] {
        guard flag.release == nil, let patch = FlagPatch(turningOn: flag, for: start) else {
            return [WriteRequest(command: start, basedOn: flag.revision)]
        }
        try self.checkNotRolledBack(flag)
        var definition = flag.definition
        patch.fill(&definition)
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
