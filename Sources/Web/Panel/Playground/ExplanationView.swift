internal import Advice
internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import TimeZones

/// The cluster's explanation of a flag for the user in the parameters of an address.
struct ExplanationView: PanelView {
    let context: PanelContext
    private var user: TrialUser?
    private var answer: (flag: Flag, evaluation: Evaluation, steps: [StepWords])?
    private var hints: [ContextHint] = []
    private var reason: Phrase?
    /// The exceptions that apply to the user, with who made them.
    private var exceptions: HTML = ""
    private var failure: HTML = ""
    /// Whether a scheduled change comes before the moment.
    private var omitsSchedule = false

    init(_ context: PanelContext, key: String) async {
        self.context = context
        do {
            let flag = try context.flag(named: key)
            let user = try TrialUser(context)
            self.user = user
            let at = context.parameter("at")
            let request = EvaluateRequest(
                environment: context.environment,
                key: flag.key,
                context: user.user,
                wantsExplanation: true,
                time: at.isEmpty
                    ? nil : try WrittenTime(parsing: at).moment(in: context.format.zone)
            )
            let response = try await context.ask(request)
            if let time = request.time {
                let coming = ComingChanges(context, of: flag.key).sets
                self.omitsSchedule = coming.contains { $0.at ?? time <= time }
            }
            var rules = 0
            let steps = (response.explanation?.steps ?? []).compactMap { step -> StepWords? in
                if step.name == "rule", !step.storesGroup { rules += 1 }
                return StepWords(context, step, rule: rules)
            }
            self.answer = (flag, response.evaluation, steps)
            self.reason = response.explanation?.reason(show: context.format.moment)
            if request.time == nil, !flag.givesFeature(response.evaluation.value) {
                let last = response.explanation?.steps.last?.inputs.first { $0.name == "rule" }
                self.exceptions = await RecipientList(context, flag: flag).exceptions(
                    of: user.user,
                    decidedBy: flag.targeting.rules.first { .string($0.id) == last?.value }
                )
            }
            self.hints = response.explanation?.hints ?? []
        } catch {
            self.failure = .notice(
                .bad,
                PanelFailure(error, language: context.format.language).detail
            )
        }
    }

    var decisiveStep: FlagSteps.Step? { self.answer?.steps.last { $0.place != nil }?.place }

    /// The answer and the step that decided it.
    var verdict: HTML {
        guard let (flag, evaluation, steps) = self.answer, let user else { return self.failure }
        let label = self.say("Hint", "Sugerencia")
        let scheduled = self.tell(
            "This answer does not include the changes that are scheduled until then: see the flag's page.",
            "Esta respuesta no incluye los cambios programados hasta entonces: consulta la página del flag."
        )
        return """
            <p class="verdict"><b>\(user.name)</b> \(self.say("gets", "recibe")) \(self.result(evaluation, of: flag))</p><p>\(self.reason.map { "\(self.clusterMessage($0))." } ?? HTML("\(steps.last?.outcome ?? "")"))</p>
            \(self.exceptions)\(user.assumptions)\(if: self.omitsSchedule, .notice(.warn, scheduled))
            \(each: self.hints, { .notice(.warn, "\(label): \($0.phrase.text(in: self.format.language)).") })
            """
    }

    /// The answer with all steps, and what would change it.
    var html: HTML {
        guard let (flag, _, steps) = self.answer else { return self.failure }
        let names = FlagSteps(context: self.context, flag: flag.definition)
        var (outcomes, last) = ([FlagSteps.Step: [String]](), FlagSteps.Step.schedule)
        for step in steps {
            last = step.place ?? last
            outcomes[last, default: []].append(step.outcome)
        }
        let rows = FlagSteps.Step.allCases.map { place -> HTML in
            let skipped =
                place.rawValue > last.rawValue
                ? self.say("Not reached.", "No se llega a este paso.")
                : self.say("Nothing to check.", "Nada que comprobar.")
            return """
                <li\(if: place == last, " class=\"decides\"")><span class="no">\(place.rawValue)</span>\
                <p><b>\(names.name(place))</b>\(outcomes[place]?.joined(separator: " ") ?? skipped)</p></li>
                """
        }
        var changes = steps.reversed().map(\.alternative).filter { !$0.isEmpty }
        if flag.release != nil {
            changes.append(
                self.say(
                    "A release controls the percentage and the audience. This answer does not include its next steps.",
                    "Un lanzamiento controla el porcentaje y la audiencia. Esta respuesta no incluye sus próximos pasos."
                )
            )
        }
        return """
            <div class="why answer">\(self.verdict)<p class="any">\(self.flagWords.anchor(flag.key)) · \
            <a href="\(self.link(changing: ["flag": "", "at": ""]))">\(self.say("All flags for this user", "Todos los flags de este usuario"))</a></p></div>
            <section><h2>\(self.say("Steps", "Pasos"))</h2><ol class="todo">\(rows)</ol></section>
            <section><h2>\(self.say("What would have to change", "Qué tendría que cambiar"))</h2>
            <ul class="rules">\(each: changes, { "<li>\($0)</li>" })</ul></section>
            """
    }
}
