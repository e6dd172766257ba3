internal import BanderaClientProtocol
internal import Experiments
internal import Flags
internal import Markup

/// The form that starts a release; it first asks for the flag, on which the steps depend.
struct ReleaseStartPage: PanelPage {
    let context: PanelContext

    init(_ context: PanelContext) { self.context = context }

    var title: String { self.say("Start a release", "Iniciar un lanzamiento") }
    var scripts: [String] { ["edit.js"] }

    /// A button that leads here.
    static func link(_ context: PanelContext, flag: String) -> HTML {
        """
        <a class="button" href="\(context.link(.releases, "new", query: [("flag", flag)]))"\(context.needs(context.proposable(.release)))>\
        \(icon: .steps)\(Self(context).title)…</a>
        """
    }

    /// The experiment that the release continues.
    private var experiment: Experiment? {
        UInt64(self.context.parameter("experiment")).flatMap { self.storedExperiment(Revision($0)) }
    }

    /// The flag as the release finds it; `nil` if none is chosen.
    private func chosenFlag() throws -> Flag? {
        guard self.experiment != nil else { return try FlagQuestion.flag(in: self.context) }
        let form = PanelForm(self.subject.map { (name: $0.0, bytes: Array($0.1.utf8)) })
        return try ExperimentStopAction(context: self.context).handover(form).flag
    }

    /// The fields that name the flag or the experiment.
    private var subject: [(String, String)] {
        guard let experiment = self.experiment else {
            return [("key", self.context.parameter("flag").trimmed)]
        }
        return [
            ("experiment", experiment.id.description),
            ("variation", self.context.parameter("variation")),
        ]
    }

    private var question: FlagQuestion {
        FlagQuestion(
            context: self.context,
            title: self.title,
            purpose: self.say(
                "A release gives a flag to more users step by step, and waits for time or approvals in between.",
                "Un lanzamiento entrega un flag a más usuarios paso a paso, y entre pasos espera tiempo o aprobaciones."
            )
        )
    }

    private func notices(_ flag: Flag) -> HTML {
        guard let experiment = self.experiment else {
            return
                "\(self.question.notices(flag))\(FlagNotices(context: self.context, flag: flag).html)"
        }
        let key = flag.key.rawValue
        let name = self.wording(for: experiment.plan).name(ofVariation: flag.onVariation)
        let text = self.tell(
            "This stops the experiment on <b>\(key)</b> and releases <b>\(name)</b>. Users are assigned anew, so some lose it until a later step.",
            "Esto detiene el experimento de <b>\(key)</b> y lanza <b>\(name)</b>. Los usuarios se reparten de nuevo: algunos la pierden hasta un paso posterior."
        )
        return .notice(.split, text)
    }

    var contents: HTML {
        do {
            return try self.chosenFlag().map(self.form) ?? self.question.html()
        } catch {
            return self.question.html(refusal: error)
        }
    }

    private func form(_ flag: Flag) -> HTML {
        let cards = ReleasePlanCards(self.context, flag: flag)
        let guardrails = ReleaseGuardrailFields(context: self.context)
        return """
            <form class="fast" method="post" action="\(self.link(to: ReleaseStartAction.self))" data-edit>
            \(self.flagCrumbs(flag.key))<h1>\(self.title)</h1>\(self.readOnlyNotice(self.proposable(.release)))
            \(HTML.hidden(self.subject))\(self.notices(flag))\(cards.html)\(ReleasePlanFields(context: self.context).html(for: flag))
            \(guardrails.html(of: cards.guardedPlan, after: self.experiment?.plan))
            \(if: self.hasChangeSets, ScheduleField(context: self.context).html())
            \(ReleaseHoursField(context: self.context).html)
            <div class="acts"><button class="button go"\(self.needs(self.proposable(.release)))>\(self.say("Review and start…", "Revisar e iniciar…"))</button>
            <a class="button" href="\(self.link(.releases))">\(self.say("Cancel", "Cancelar"))</a></div>
            \(ReleasePlanSaveAction(context: self.context).fields)</form>\(cards.dialogs)
            """
    }
}
