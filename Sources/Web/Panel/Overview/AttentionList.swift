internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Markup
internal import Views

/// The alerts, approvals, blocked changes, paused releases and expiring tokens that wait for a person.
struct AttentionList: PanelView {
    let context: PanelContext
    /// Not acknowledged.
    let alerts: [Alert]
    /// Running or paused.
    let releases: [Release]
    /// Open.
    private let proposals: [Proposal]

    init(_ context: PanelContext) {
        let id = context.environment
        self.context = context
        self.alerts = context.alerts(includeAcknowledged: false)
        self.releases = context.store.releases(in: id, includeFinished: false)
        self.proposals = context.store.proposals(in: id, includeFinished: false)
    }

    /// The headline of the page while alerts are not acknowledged.
    var warning: String? {
        guard !self.alerts.isEmpty else { return nil }
        guard self.alerts.allSatisfy(\.kind.isRollback) else {
            return self.count(
                self.alerts.count,
                ("alert needs attention", "alerts need attention"),
                ("alerta requiere atención", "alertas requieren atención")
            )
        }
        return self.count(
            self.alerts.count,
            ("rollback needs attention", "rollbacks need attention"),
            ("rollback requiere atención", "rollbacks requieren atención")
        )
    }

    /// Running releases whose step lacks an approval.
    var unapproved: [Release] { self.releases.filter(\.lacksApproval) }

    var html: HTML {
        var items: [HTML] = []
        var hidden = 0
        func add<Item>(_ all: [Item], _ html: (Item) -> HTML) {
            let shown = all.prefix(PanelLimits.attentionPerKindMax)
            items += shown.map(html)
            hidden += all.count - shown.count
        }
        add(self.alerts, self.alert)
        add(self.blockedChanges) { self.blocked($0, in: .releases) }
        add(self.unapproved, self.release)
        add(self.proposals, self.proposal)
        add(self.releases.filter { $0.state == .paused }, self.release)
        add(self.expiringTokens, self.token)
        return """
            <section aria-labelledby="todo"><h2 id="todo">\(self.say("Needs attention", "Requiere atención"))</h2>
            <ol class="todo">\(items.isEmpty ? [self.nothing] : items)</ol>
            \(if: hidden > 0, "<p class=\"after\">\(self.more(hidden))</p>")</section>
            """
    }

    private typealias Blocked = (id: Revision, name: String, cause: Phrase)

    /// The schedules and running releases that will not go on; the others are listed anyway.
    private var blockedChanges: [Blocked] {
        let problems = self.store.problems(in: self.environment)
        guard !problems.isEmpty else { return [] }
        let sets = self.store.changeSets(in: self.environment).filter { $0.state == .scheduled }
            .compactMap { set -> Blocked? in
                problems[set.id].map {
                    (set.id, ChangeSetView(context: self.context, set: set).title, $0)
                }
            }
        return sets
            + self.releases.filter { $0.state == .running }.compactMap { release -> Blocked? in
                self.store.problem(of: release).map { (release.id, release.flag.rawValue, $0) }
            }
    }

    private func blocked(_ change: Blocked, in section: PanelSection) -> HTML {
        self.item(
            "blocked-\(change.id)",
            .warn,
            self.say(
                "A change of \(change.name) is blocked",
                "Un cambio de \(change.name) está bloqueado"
            ),
            "\(self.clusterMessage(change.cause)).",
            self.open(section, self.say("Review", "Revisar"))
        )
    }

    private var expiringTokens: [(id: String, left: Int64)] {
        self.store.tokens(of: self.environment.organization)
            .filter {
                $0.revokedAt == nil && ["", self.environment.environment].contains($0.environment)
            }
            .map { (id: $0.id, left: $0.expiresAt?.milliseconds(since: self.context.now) ?? 0) }
            .filter { (1...TokenList.warningMilliseconds).contains($0.left) }
            .sorted { $0.left < $1.left }
    }

    private func release(_ release: Release) -> HTML {
        let (key, starter) = (release.flag.rawValue, self.person(release.startedBy))
        let position = ReleaseWords(context: self.context).position(release)
        let since = self.format.time(release.pausedAt ?? release.stepStartedAt)
        let isPaused = release.state == .paused
        return self.item(
            "release-\(release.id)",
            isPaused ? .paused : .release,
            isPaused
                ? self.say("\(key) is paused", "\(key) está en pausa")
                : self.say("\(key) waits for an approval", "\(key) espera una aprobación"),
            self.tell(
                "Since \(since), at \(position). Started by \(starter).",
                "Desde \(since), en el \(position). Lo inició \(starter)."
            ),
            self.open(.releases, self.say("Review", "Revisar"))
        )
    }

    private func proposal(_ proposal: Proposal) -> HTML {
        if let cause = self.store.problems(in: self.environment)[proposal.id] {
            return self.blocked((proposal.id, self.subject(of: proposal), cause), in: .approvals)
        }
        return self.item(
            "proposal-\(proposal.id)",
            .people,
            self.say(
                "A change of \(self.subject(of: proposal)) waits for an approval",
                "Un cambio de \(self.subject(of: proposal)) espera una aprobación"
            ),
            self.origin(proposal.proposedBy, proposal.proposedAt, proposal.reason),
            self.open(.approvals, self.say("Review", "Revisar"))
        )
    }

    private func alert(_ alert: Alert) -> HTML {
        let (words, id) = (AlertWords(context: self.context, alert: alert), alert.id.description)
        let details: HTML =
            "<a href=\"\(self.link(.alerts, id))\">\(self.say("Details", "Detalles"))</a>"
        let isGuarded = alert.kind.isRollback && AlertCause(alert, in: self.store) != nil
        let breach = self.say(". A guardrail was breached", ". Se incumplió un guardrail")
        return self.item(
            "alert-\(id)",
            alert.kind.isRollback ? .rolledBack : .warn,
            words.title,
            "\(words.origin)\(isGuarded ? breach : words.reason). \(details)",
            words.acknowledgement
        )
    }

    private func token(_ token: (id: String, left: Int64)) -> HTML {
        let left = self.format.duration(milliseconds: token.left, units: 1)
        return self.item(
            "token-\(token.id)",
            .key,
            self.say(
                "The token \(token.id) expires in \(left)",
                "El token \(token.id) vence en \(left)"
            ),
            self.tell("Its users lose access then.", "Quienes lo usan perderán el acceso."),
            self.open(.people, self.say("Replace", "Reemplazar"))
        )
    }

    private var nothing: HTML {
        guard self.store.view(of: self.environment)?.flagCount == 0 else {
            return self.item(
                "nothing",
                .good,
                self.say("Nothing is waiting", "No hay pendientes"),
                self.tell(
                    "Approvals, alerts and paused releases appear here.",
                    "Aquí aparecen aprobaciones, alertas y lanzamientos en pausa."
                ),
                ""
            )
        }
        return self.item(
            "first",
            .flag,
            self.say("Create the first flag", "Crea el primer flag"),
            self.tell(
                "A flag decides who gets a feature.",
                "Un flag decide quién recibe una función."
            ),
            self.open(.newFlag, self.say("New flag", "Nuevo flag"))
        )
    }

    private func origin(_ actor: String, _ time: Timestamp, _ reason: String) -> HTML {
        let quoted = self.say(", “\(reason)”", ", «\(reason)»")
        return "\(self.person(actor)), \(self.format.time(time))\(reason.isEmpty ? "" : quoted)."
    }

    private func open(_ section: PanelSection, _ label: String) -> HTML {
        "<a class=\"button\" href=\"\(self.link(section))\">\(label)</a>"
    }

    private func item(
        _ id: String,
        _ icon: PanelIcon,
        _ title: String,
        _ detail: HTML,
        _ action: HTML
    ) -> HTML {
        """
        <li id="todo-\(id)"><span class="state \(icon.rawValue)">\(icon: icon)</span>\
        <p><b>\(title)</b> \(detail)</p>\(action)</li>
        """
    }
}
