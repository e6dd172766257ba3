internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Service
internal import TimeZones

/// The cluster's explanation of a flag for the user in the parameters of an address.
struct ExplanationView: PanelView {
    let context: PanelContext
    private var user = EvaluationContext(targetingKey: "")
    /// What was taken from the record of the company.
    private var assumed: [String] = []
    private var answer: (flag: Flag, evaluation: Evaluation, steps: [StepWords])?
    private var hints: [ContextHint] = []
    private var failure: HTML = ""

    init(_ context: PanelContext, key: String) async {
        self.context = context
        do {
            let flag = try context.flag(named: key)
            try self.readUser()
            let at = context.parameter("at")
            let request = EvaluateRequest(
                environment: context.environment,
                key: flag.key,
                context: self.user,
                wantsExplanation: true,
                time: at.isEmpty
                    ? nil : try WrittenTime(parsing: at).moment(in: context.format.zone)
            )
            let response = try await context.ask(request)
            let steps = (response.explanation?.steps ?? []).compactMap { StepWords(context, $0) }
            self.answer = (flag, response.evaluation, steps)
            self.hints = response.explanation?.hints ?? []
        } catch {
            self.failure = .notice(
                .bad,
                PanelFailure(error, language: context.format.language).detail
            )
        }
    }

    private mutating func readUser() throws {
        let given = { [context] (name: String) in context.parameter(name).trimmed }
        let attributes = try given("attributes").split(whereSeparator: \.isNewline).map { line in
            guard let mark = line.firstIndex(of: "=") ?? line.firstIndex(of: ":") else {
                throw InputError(
                    self.say(
                        "Write “\(line)” as name=value.",
                        "Escribe «\(line)» como nombre=valor."
                    )
                )
            }
            let text = line[mark...].dropFirst().trimmed
            return Value.Field(
                name: line[..<mark].trimmed,
                value: (try? JSONReader.context(Array(text.utf8))) ?? .string(text)
            )
        }
        self.user = EvaluationContext(
            targetingKey: given("user"),
            company: given("company"),
            plan: given("plan"),
            role: given("role"),
            region: given("region"),
            attributes: attributes
        )
        guard let company = self.store.company(self.user.company, of: self.environment.organization)
        else { return }
        for (path, value) in [(\EvaluationContext.plan, company.plan), (\.region, company.region)]
        where self.user[keyPath: path].isEmpty && !value.isEmpty {
            self.user[keyPath: path] = value
            self.assumed.append(value)
        }
    }

    var decisiveStep: FlagSteps.Step? { self.answer?.steps.last { $0.place != nil }?.place }

    /// The answer and the step that decided it.
    var verdict: HTML {
        guard let (flag, evaluation, steps) = self.answer else { return self.failure }
        let name =
            self.user.targetingKey.isEmpty
            ? self.say("This user", "Este usuario") : self.user.targetingKey
        let result =
            evaluation.variation.map { FlagWords.variation($0, of: flag) }
            ?? self.tell("the default in your code", "el valor predeterminado de tu código")
        let assumed = self.assumed.joined(separator: ", ")
        let label = self.say("Hint", "Sugerencia")
        let note = self.say(
            "Taken from the company: \(assumed). Your application must send these itself.",
            "Tomado de la empresa: \(assumed). Tu aplicación debe enviar estos datos."
        )
        return """
            <p class="verdict"><b>\(name)</b> \(self.say("gets", "recibe")) \(result)</p><p>\(steps.last?.outcome ?? "")</p>
            \(if: !assumed.isEmpty, "<p class=\"any\">\(note)</p>")
            \(each: self.hints, { .notice(.warn, "\(label): \($0.phrase.text(in: self.format.language)).") })
            """
    }

    /// The answer with all steps, and what would change it.
    var html: HTML {
        guard let (flag, evaluation, steps) = self.answer else { return self.failure }
        let names = FlagSteps(context: self.context, flag: flag.definition)
        let rows = steps.enumerated().map { index, step -> HTML in
            """
            <li\(if: index == steps.count - 1, " class=\"decides\"")><span class="no">\(index + 1)</span>\
            <p><b>\(step.place.map(names.name) ?? self.say("Split", "Reparto"))</b>\(step.outcome)</p></li>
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
            <code>\(evaluation.value?.json ?? evaluation.errorCode?.rawValue ?? "")</code> · <code>\(evaluation.reason.rawValue)</code></p></div>
            <section><h2>\(self.say("Steps", "Pasos"))</h2><ol class="todo">\(rows)</ol></section>
            <section><h2>\(self.say("What would have to change", "Qué tendría que cambiar"))</h2>
            <ul class="rules">\(each: changes, { "<li>\($0)</li>" })</ul></section>
            """
    }
}
