internal import BanderaClientProtocol
internal import BanderaWire
internal import Experiments
internal import Flags
internal import Markup
internal import Views

/// The ways to end a running experiment; the recommended one comes first.
struct ExperimentChoices: PanelView {
    let context: PanelContext
    let experiment: Experiment

    private var wording: ExperimentWording { self.wording(for: self.experiment.plan) }

    /// The variation that the results recommend, if any.
    private var recommended: String? {
        switch self.experiment.result?.recommendation {
        case .ship: self.experiment.result?.leader
        case .keepControl, .inconclusive, .guardrailBreached: self.experiment.control
        case .keepMeasuring where self.experiment.result?.leader != "":
            self.experiment.result?.leader
        default: nil
        }
    }

    var html: HTML {
        guard self.experiment.isRunning, !self.experiment.isRelease else { return "" }
        let names = self.experiment.plan.variations.map(\.variation)
        let ordered =
            names.filter { $0 == self.recommended } + names.filter { $0 != self.recommended }
        let stop = self.choice(
            "",
            "\(icon: .stop)\(self.say("Stop without a winner…", "Detener sin ganadora…"))",
            note: self.say(
                "the flag returns to its earlier state",
                "el flag vuelve a su estado anterior"
            )
        )
        return "<ul class=\"moves noprint\">\(each: ordered, self.choices)\(stop)</ul>"
    }

    /// How the choice of a variation relates to the results.
    func advice(on variation: String) -> String {
        guard let recommended = self.recommended else {
            return self.say(
                "no variation is recommended yet",
                "aún no se recomienda ninguna variación"
            )
        }
        return variation == recommended
            ? self.say("as recommended", "según lo recomendado")
            : self.say("against the recommendation", "contra la recomendación")
    }

    private func choices(_ name: String) -> HTML {
        let quoted = self.wording.quoted(variation: name)
        let label: HTML =
            name == self.experiment.control
            ? "\(icon: .undo)\(self.say("Keep \(quoted)…", "Conservar \(quoted)…"))"
            : "\(icon: .check)\(self.say("\(quoted) for everybody…", "\(quoted) para todos…"))"
        let offersRelease =
            name == self.experiment.result?.leader && self.experiment.result?.isReliable == true
            && self.canRelease(name)
        return
            "\(self.choice(name, label, note: self.advice(on: name)))\(if: offersRelease, self.release(name))"
    }

    /// Users outside a release get the off variation, and several writes cannot be one proposal.
    func canRelease(_ name: String) -> Bool {
        self.experiment.plan.variations.dropFirst().contains { $0.variation == name }
            && self.store.flag(self.environment, self.experiment.flag)?.offVariation
                == self.experiment.control
            && self.store.environment(self.environment)?.approvals ?? 0 == 0
    }

    private func release(_ name: String) -> HTML {
        let quoted = self.wording.quoted(variation: name)
        let query = [("experiment", self.experiment.id.description), ("variation", name)]
        return """
            <li><a class="button" href="\(self.link(.releases, "new", query: query))"\(self.needs(self.proposable(.release)))>\
            \(icon: .steps)\(self.say("Release \(quoted)…", "Lanzar \(quoted)…"))</a>\
            <small>\(self.say("step by step, with guardrails", "paso a paso, con guardrails"))</small></li>
            """
    }

    private func choice(_ winner: String, _ label: HTML, note: String) -> HTML {
        let button = self.button(
            label,
            ExperimentStopAction.self,
            [("experiment", self.experiment.id.description), ("winner", winner)],
            class: winner == self.recommended ? "button go" : "button"
        )
        return "<li>\(button)<small>\(note)</small></li>"
    }
}

/// Stops an experiment, with or without a winner.
struct ExperimentStopAction: PanelAction {
    static let name = "experiment-stop"
    static let right = AccessAction.release
    static let isProposable = true
    let context: PanelContext

    func change(_ form: PanelForm) async throws -> PanelChange {
        let (experiment, winner) = (try self.runningExperiment(of: form), form.exact("winner"))
        var effect = self.say(
            "The flag returns to its state before the experiment.",
            "El flag vuelve a su estado anterior al experimento."
        )
        if !winner.isEmpty {
            let analyzed = try await self.context.experiment(experiment.id)
            let advice = ExperimentChoices(context: self.context, experiment: analyzed).advice(
                on: winner
            )
            let quoted = self.wording(for: experiment.plan).quoted(variation: winner)
            effect = self.say(
                "The audience gets \(quoted) at once (\(advice)).",
                "La audiencia recibe \(quoted) de inmediato (\(advice))."
            )
        }
        return PanelChange(
            title: self.say(
                "Stop the experiment on \(experiment.flag)",
                "Detener el experimento de \(experiment.flag)"
            ),
            verb: self.here("Stop", "Detener"),
            writes: [try self.write(stopping: experiment, winner: winner)],
            effect: effect,
            // A bandit can change its weights between the review and the commit.
            summary: experiment.plan.bandit == nil ? nil : HTML("")
        )
    }

    /// The writes that stop an experiment and prepare a release of one variation, and the flag after them.
    ///
    /// The stop names no winner, because that would give the variation to everybody for a moment.
    func handover(_ form: PanelForm) throws -> (writes: [WriteRequest], flag: Flag) {
        let (experiment, name) = (try self.runningExperiment(of: form), form.exact("variation"))
        let stop = try self.write(stopping: experiment, winner: "")
        guard ExperimentChoices(context: self.context, experiment: experiment).canRelease(name),
            let stopped = try self.context.plan([stop]).after.flag(
                self.environment,
                experiment.flag
            )
        else {
            throw InputError(
                self.say(
                    "Stop the experiment first, and then start the release.",
                    "Primero detén el experimento y luego inicia el lanzamiento."
                ),
                code: .failedPrecondition
            )
        }
        var flag = stopped
        (flag.onVariation, flag.rollout, flag.targeting.weights) = (name, .none, [])
        flag.targeting.prerequisites += try self.flag(named: flag.key.rawValue).targeting
            .prerequisites.filter {
                $0.flag.rawValue == experiment.plan.holdout
            }
        // The revision of the stop is not known yet.
        let updates = try self.writes(making: stopped, flag.definition).map {
            WriteRequest(command: $0.command)
        }
        return ([stop] + updates, flag)
    }

    private func write(stopping experiment: Experiment, winner: String) throws -> WriteRequest {
        WriteRequest(
            command: .tenancy(
                TenancyCommand(
                    kind: .stopExperiment(self.environment, experiment.flag, winner: winner)
                )
            ),
            basedOn: try self.flag(named: experiment.flag.rawValue).revision
        )
    }
}
