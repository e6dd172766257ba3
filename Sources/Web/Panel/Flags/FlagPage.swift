internal import Advice
internal import BanderaClientProtocol
internal import Changes
internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// One flag: who gets it, why, with what results, and its history.
struct FlagPage: PanelPage {
    let context: PanelContext
    private let flag: Flag
    private let guide: ConnectionGuide
    private let why: ExplanationView?
    /// `nil` while the records cannot be read: the controls must work without them.
    private let usage: FlagUsageSection?
    private let history: FlagHistoryPage?
    private let reads: FlagReadsSection
    private let recipients: RecipientList

    private static let historyRows = 8

    init(_ context: PanelContext) async throws {
        self.context = context
        self.flag = try context.flag(named: context.address.rest[0])
        self.guide = await ConnectionGuide(context, flag: self.flag)
        self.why =
            context.parameter("user").isEmpty
            ? nil : await ExplanationView(context, key: self.flag.key.rawValue)
        self.usage = try? await FlagUsageSection(context, flag: self.flag)
        self.reads = await FlagReadsSection(context, flag: self.flag.key)
        self.recipients = await RecipientList(context, flag: self.flag)
        self.history = try? await FlagHistoryPage(context, limit: Self.historyRows)
    }

    var title: String { self.flag.key.rawValue }
    var scripts: [String] { ["charts.js", "copy.js"] }

    var contents: HTML {
        let reach = self.store.reach(of: self.flag, in: self.environment)
        return """
            \(self.flagCrumbs())\(self.switchForm)
            \(self.summary(reach))
            \(ReachView(context: self.context).bar(reach, of: self.flag))
            \(FlagNotices(context: self.context, flag: self.flag).html)
            <div id="scheduled">\(ComingChanges(self.context, of: self.flag.key).html)\(self.laterSwitch)</div>
            \(self.guide.section)
            <div class="flagcols"><div><h2>\(self.say("Who gets it", "Quién lo recibe"))</h2>
            \(self.recipients.html)<h3>\(self.say("Steps", "Pasos")) <small>\(self.say(
                "evaluated top to bottom, the first match decides",
                "se evalúa de arriba abajo, la primera coincidencia decide"
            ))</small></h3>
            \(FlagLadder(context: self.context, flag: self.flag, decisive: self.why?.decisiveStep).html)
            \(FlagFacts(context: self.context, flag: self.flag).html)</div>
            \(self.question)</div>
            \(self.usage?.html ?? "")\(self.reads.html)
            \(CodeReferencesSection(context: self.context, flag: self.flag).html)
            <section id="past" aria-labelledby="history"><h2 id="history">\(self.say("History", "Historial"))</h2>
            \(self.history?.list ?? "")</section>
            \(FlagOverrideAction(context: self.context).dialog(for: self.flag))
            \(FlagCloneAction(context: self.context).dialog(for: self.flag))
            """
    }

    private func summary(_ reach: ReachEstimate) -> HTML {
        let (flag, words) = (self.flag, self.flagWords)
        let recipients = words.recipients(of: flag)
        let estimate: HTML =
            "\(if: ReachView(context: self.context).substitute(for: reach, of: flag) == nil && !flag.isTrueWhileOff && !recipients.isNobody, ": \(ReachView(context: self.context).words(reach.served))")"
        let isServed =
            flag.isServing && self.context.now >= flag.start ?? self.context.now
            && flag.end.map { self.context.now < $0 } ?? true
        let steps = FlagSteps(context: self.context, flag: flag.definition)
        var sentence: HTML = "\(steps.summary(.schedule)). "
        sentence =
            "\(sentence)\(self.say("Everybody gets", "Todos reciben")) <b>\(ValueText.variation(flag.offVariation, among: flag.variations))</b>."
        if isServed {
            let who = recipients.phrase.text(in: self.format.language)
            let split = words.shares(flag.targeting.weights)
            sentence = """
                \(self.say("On for", "Encendido para")) <b>\(who)</b>\(estimate).\
                \(if: !split.isEmpty, self.tell(" Split: \(split).", " Reparto: \(split)."))
                """
        } else if flag.isArchived {
            sentence = self.tell(
                "Archived. Applications use their default.",
                "Archivado. Las aplicaciones usan su valor predeterminado."
            )
        }
        let owner =
            flag.labels.owner.isEmpty
            ? "" : self.say("Owner: ", "Responsable: ") + flag.labels.owner
        let type = self.say("Type: ", "Tipo: ") + FlagFacts(context: self.context, flag: flag).type
        let notes = ([flag.name, flag.description, type, owner] + flag.labels.tags).filter {
            !$0.isEmpty
        }
        let across: HTML =
            "<a class=\"button\" href=\"\(self.link(.flags, self.title, "environments"))\">\(icon: .globe)\(self.say("Environments", "Entornos"))</a>"
        let links: HTML = """
            <a class="button" href="\(self.link(.flags, self.title, "edit"))"\(if: !self.context.may(.prepare), self.needs(flag.rightToEdit))>\(icon: .edit)\(self.say("Edit", "Editar"))</a>
            \(if: self.store.environments(of: self.environment.organization).count > 1, across)
            \(if: flag.release == nil && flag.experiment == nil, ReleaseStartPage.link(self.context, flag: self.title))
            """
        return """
            <section class="now \(isServed ? "good" : flag.status == .rolledBack ? "bad" : "")" aria-labelledby="key">\
            \(icon: FlagWords.icon(flag))
            <div><div class="keyed"><h1 id="key">\(self.title)</h1>\(self.copyButton)</div><p>\(sentence)</p><small>\(notes.joined(separator: " · "))</small></div>
            <div class="acts">\(if: !flag.isArchived, links)\(FlagLifecycleAction(context: self.context).menu(for: flag))
            <span class="lit">\(flag.isServing ? self.say("On", "Encendido") : self.say("Off", "Apagado")) \
            \(self.flagSwitch(flag, self.needs(self.proposable(.release))))</span></div></section>
            """
    }

    private var copyButton: HTML {
        """
        <button class="link scripted" type="button" data-copied="\(self.say("Copied", "Copiada"))">\
        \(icon: .copy)\(self.say("Copy key", "Copiar clave"))</button>
        """
    }

    private var question: HTML {
        let (user, company) = (self.context.parameter("user"), self.context.parameter("company"))
        let role = self.context.parameter("role")
        let playground = self.link(
            .playground,
            query: [("flag", self.title), ("user", user), ("company", company), ("role", role)]
        )
        return """
            <section class="why" id="why" aria-labelledby="why-title">
            <h2 id="why-title">\(self.say("Why did this user get this?", "¿Por qué recibió esto?"))</h2>
            <form data-query>\(HTML.field(self.say("User", "Usuario"), "user", user, "required"))
            <div class="row">\(HTML.field(self.say("Company", "Empresa"), "company", company, "data-suggest=\"company\""))\
            \(HTML.field(self.say("Role", "Rol"), "role", role, "data-suggest=\"role\""))</div>
            <button class="button">\(self.say("Explain", "Explicar"))</button></form>
            <div class="answer" role="status">\(self.why?.verdict ?? "")
            <a href="\(playground)">\(self.say("All steps, in the playground", "Todos los pasos, en el simulador"))</a></div></section>
            """
    }

    /// Schedules the state that the flag has today, which its switch cannot.
    private var laterSwitch: HTML {
        let (isOn, key) = (self.flag.isServing, self.flag.key)
        guard let last = self.lastSchedule(of: [key]) else { return "" }
        var request = self.context.request(turning: key, on: isOn)
        request.terms.at = max(last, self.context.now).advanced(by: 3_600_000).rfc3339
        let then = (try? self.store.plan(request))?.plan.before.flag(self.environment, key)?.flag
        guard then?.isServing != isOn else { return "" }
        return self.button(
            isOn
                ? self.tell("Turn on again later…", "Encender de nuevo más tarde…")
                : self.tell("Turn off later…", "Apagar más tarde…"),
            FlagSwitchAction.self,
            [("switch", "\(isOn ? "on" : "off") \(key)")],
            needs: .release
        )
    }
}
