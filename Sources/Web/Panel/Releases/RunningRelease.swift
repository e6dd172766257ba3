internal import BanderaReleases
internal import BanderaUsage
internal import Flags
internal import Markup
internal import Views

/// A release that has not ended: its steps, what it waits for, and its controls.
struct RunningRelease: PanelView {
    let context: PanelContext
    private let release: Release
    private let step: ReleaseStep
    private let metrics: FeatureMetrics?
    private let gate: ReleaseGate
    private let starts: [Timestamp]
    private let measurement: Experiment?

    private var words: ReleaseWords { ReleaseWords(context: self.context) }
    private var approvals: [Release.Approval] {
        self.release.approvals.filter { $0.step == self.release.step }
    }
    private var holdEnd: Timestamp { self.starts[Int(self.release.step) + 1] }

    init?(_ context: PanelContext, _ release: Release, measurements: [Experiment]) {
        guard let step = release.currentStep else { return nil }
        self.context = context
        self.release = release
        self.step = step
        self.measurement = measurements.first { $0.id == release.id }
        self.metrics = context.store.eventMetrics(context.environment, release.flag)
        self.gate = release.gate(evaluations: self.metrics?.usageCount ?? 0)
        self.starts = release.schedule(at: context.now)
    }

    func html(charts: ReleaseCharts?) -> HTML {
        let release = self.release
        let (icon, state) = self.words.state(release.state)
        return """
            <section class="running" id="release-\(release.flag.rawValue)"><header><span class="state \(icon.rawValue)">\(icon: icon)</span>
            <h2>\(self.flagWords.anchor(release.flag))</h2><p><b>\(state)</b>, \(self.words.position(release)). \
            \(self.say("Started by", "Iniciado por")) \(self.person(release.startedBy)), \(self.format.time(release.startedAt)).</p></header>
            \(self.notice(ofProblem: self.store.problem(of: release)))<ol class="stairs">\(each: release.shares.enumerated(), { self.stair($0.offset, share: $0.element) })</ol>
            <div class="cols"><div><h3>\(self.say("This step waits for", "Este paso espera"))</h3><ul class="waits">\(self.waits)</ul></div>
            <div>\(self.figures)</div></div>
            \(self.measurement.map(GuardrailsView(context: self.context).summary) ?? "")
            \(self.controls)\(charts?.html ?? "")</section>
            """
    }

    private func stair(_ index: Int, share: Double) -> HTML {
        let (step, height) = (self.release.plan.steps[index], max(5, Int(share * 100)))
        var (attributes, note, done): (HTML, HTML, Int) = (
            "", self.format.time(self.starts[index]), 0
        )
        if index < self.release.step {
            (attributes, note) = (" class=\"done\"", "\(icon: .check) \(self.say("done", "hecho"))")
        } else if index == self.release.step {
            let left = self.holdEnd.milliseconds(since: self.context.now)
            let time = self.format.duration(milliseconds: left)
            attributes = " class=\"at\" aria-current=\"step\""
            note =
                left > 0 ? self.tell("\(time) left", "faltan \(time)") : self.tell("now", "ahora")
            done = 100 - Int(min(left, step.holdMilliseconds) * 100 / max(1, step.holdMilliseconds))
        }
        return """
            <li\(attributes)><svg aria-hidden="true"><rect y="\(100 - height)%" width="100%" height="\(height)%"/>\
            <rect class="v" y="\(100 - height)%" width="\(done)%" height="\(height)%"/></svg>\
            <b>\(self.words.target(step))</b><span>\(self.words.gate(step))</span><small>\(note)</small></li>
            """
    }

    private func line(_ icon: PanelIcon, _ text: String, _ state: String) -> HTML {
        "<li>\(icon: icon)<span>\(text)</span><b class=\"num\">\(state)</b></li>"
    }

    private var waits: [HTML] {
        func wait(_ icon: PanelIcon, _ text: String, isOver: Bool, _ state: String) -> HTML {
            self.line(isOver ? .check : icon, text, isOver ? self.say("done", "hecho") : state)
        }
        let missing = { (number: UInt64) in
            self.say("missing: ", "faltan: ") + self.format.whole(number)
        }
        var lines: [HTML] = []
        let until = { (end: Timestamp) in
            self.release.state == .paused
                ? self.say("clock stopped", "reloj detenido")
                : self.say("until ", "hasta el ") + self.format.moment(end)
        }
        let holdsUntil = self.gate.holdsUntil
        if self.step.holdMilliseconds > 0 {
            lines.append(
                wait(
                    .clock,
                    self.format.duration(milliseconds: self.step.holdMilliseconds),
                    isOver: holdsUntil <= self.release.pausedAt ?? self.context.now,
                    until(holdsUntil)
                )
            )
        }
        if self.gate.opening(from: self.context.now) > max(holdsUntil, self.context.now) {
            let hours = self.say("Working hours: ", "Horario laboral: ") + self.release.plan.hours
            lines.append(self.line(.clock, hours, until(self.holdEnd)))
        }
        if self.step.approvalsNeeded > 0 {
            let names = self.approvals.map { self.person($0.actor) }.joined(separator: ", ")
            let who =
                names.isEmpty
                ? self.say(", not from ", ", no de ") + self.person(self.release.startedBy)
                : ": \(names)"
            lines.append(
                wait(
                    .person,
                    self.words.approvals(self.step.approvalsNeeded)
                        + (names.isEmpty && self.release.isStepManual ? "" : who),
                    isOver: self.gate.approvalsMissing == 0,
                    missing(UInt64(self.gate.approvalsMissing))
                )
            )
        }
        if self.step.evaluationsMin > 0 {
            lines.append(
                wait(
                    .chart,
                    self.words.evaluations(self.step.evaluationsMin),
                    isOver: self.gate.evaluationsMissing == 0,
                    missing(self.gate.evaluationsMissing)
                )
            )
        }
        if self.release.isGuarded {
            let state = GuardrailsView(context: self.context).missing(for: self.measurement)
            lines.append(
                self.line(
                    state == nil ? .check : .split,
                    "Guardrails",
                    state ?? self.say("none blocks it", "ninguno lo bloquea")
                )
            )
        }
        return lines
    }

    /// Guardrails and the flag's usage count different reports, so only one of them is shown.
    private var figures: HTML {
        guard self.release.isGuarded else {
            let title = self.say("Usage of the flag so far", "Uso del flag hasta ahora")
            return "<h3>\(title)</h3><ul class=\"waits\">\(self.results)</ul>"
        }
        let meters = GuardrailMeters(
            context: self.context,
            guardrails: self.release.plan.guardrails,
            measurement: self.measurement
        )
        return
            "<h3>\(self.say("Guardrails in this step", "Guardrails en este paso"))</h3>\(meters.html)"
    }

    private var results: [HTML] {
        let percent = { (share: Double?) in
            share.map { self.format.percent($0, digits: 2) }
                ?? self.say("not reported", "sin datos")
        }
        return [
            self.line(
                .chart,
                self.say("Evaluations", "Evaluaciones"),
                self.format.whole(self.metrics?.usageCount ?? 0)
            ),
            self.line(
                .bolt,
                self.say("Errors with the feature", "Errores con la función"),
                percent(self.metrics?.errorRate(withFeature: true))
            ),
            self.line(
                .bolt,
                self.say("Errors without it", "Errores sin ella"),
                percent(self.metrics?.errorRate(withFeature: false))
            ),
            self.line(
                .clock,
                self.say("Added latency", "Latencia adicional"),
                percent(self.metrics?.performanceImpact)
            ),
        ]
    }

    private var controls: HTML {
        let (release, lacksApproval) = (self.release, self.gate.approvalsMissing > 0)
        let actions: [ReleaseAction] =
            (lacksApproval ? [.approve] : [])
            + (release.state == .paused || self.store.needsTakeOver(release)
                ? [.resume] : [.skip, .pause]) + [.abort]
        let moves = actions.map { action -> HTML in
            let move = ReleaseControlAction(context: self.context).words(action, release)
            let approves = lacksApproval && (action == .approve || action == .skip)
            var needs =
                approves
                ? ApproversView(context: self.context).attributes(
                    self.store.obstacle(toApproving: release)
                )
                : self.needs(.release)
            if action == .skip, self.store.environment(self.environment)?.approvals ?? 0 > 0 {
                needs = .disabled(
                    because: self.say(
                        "This environment requires approvals, so steps cannot be skipped.",
                        "Este entorno requiere aprobaciones: no se pueden saltar pasos."
                    )
                )
            }
            return """
                <li id="\(action.rawValue)-\(release.id.description)"><button class="button\(if: action == .approve, " go")" name="do" value="\(action.rawValue)"\(needs)>\
                \(icon: move.icon)\(move.verb)…</button><small>\(move.effect)</small></li>
                """
        }
        return """
            <form method="post" action="\(self.link(to: ReleaseControlAction.self))">\
            \(HTML.hidden([("release", release.id.description), ("step", String(release.step))]))<ul class="moves">\(moves)\(ReleaseGuardrailsPage(self.context).button(release))
            <li><a class="button stop" href="\(self.link(.emergency, release.flag.rawValue))"\(self.needs(.release))>\(icon: .undo)\(self.say("Roll back…", "Revertir…"))</a>\
            <small>\(self.say("off for everybody, now", "apagado para todos, ya"))</small></li></ul></form>
            """
    }
}
