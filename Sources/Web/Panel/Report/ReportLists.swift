internal import Advice
internal import BanderaReleases
internal import Experiments
internal import FlagStore
internal import Flags
internal import Ledger
internal import Markup
internal import Service
internal import Views

/// The features that a report names.
///
/// The lists are short, so that the report fits on one page.
struct ReportLists: PanelView {
    let context: PanelContext

    /// The most used features, starting with those that were released or tested in the period.
    func highlights(
        _ usage: UsageSummary,
        released: Set<FlagKey>,
        in range: Range<Timestamp>
    ) -> HTML {
        let title = self.say("What mattered most", "Lo más importante")
        let experiments = self.store.experiments(in: self.environment).map(\.experiment).filter {
            !$0.isRelease && $0.startedAt < range.upperBound
                && $0.stoppedAt ?? range.upperBound >= range.lowerBound
        }
        let tested = Dictionary(experiments.map { ($0.flag, $0) }) { $0.id > $1.id ? $0 : $1 }
        let figures = Dictionary(usage.groups.map { (FlagKey($0.name), $0.total) }) { first, _ in
            first
        }
        let rank = { (key: FlagKey) -> (Int, Double, String) in
            let novelty = tested[key] != nil ? 0 : released.contains(key) ? 1 : 2
            let evaluations = figures[key]?.evaluations ?? 0
            return (evaluations > 0 ? novelty : novelty + 3, -evaluations, key.rawValue)
        }
        let ranked = released.union(tested.keys).union(figures.keys).map {
            (key: $0, rank: rank($0))
        }
        .sorted { $0.rank < $1.rank }
        let flags = ranked.compactMap { self.store.flag(self.environment, $0.key) }
        let rows = flags.prefix(PanelLimits.reportFeaturesMax).map { flag -> HTML in
            let result =
                tested[flag.key].map { self.wording.headline($0) } ?? self.result(figures[flag.key])
            return """
                <tr><th scope="row" class="clip">\(self.feature(flag.key))</th>\
                <td>\(self.holders(of: flag, isTested: tested[flag.key]?.isRunning == true))</td><td>\(result)</td></tr>
                """
        }
        let table: HTML = """
            <table class="vars" id="highlights"><thead><tr><th>\(self.say("Feature", "Función"))</th>\
            <th>\(self.say("Who has it today", "Quién la tiene hoy"))</th><th>\(self.say("Results", "Resultados"))</th></tr></thead>
            <tbody>\(rows)</tbody></table>
            """
        let nothing = self.say(
            "No feature was released or used.",
            "No se lanzó ni se usó ninguna función."
        )
        let contents: HTML =
            rows.isEmpty
            ? "<p class=\"any\">\(nothing)</p>"
            : "\(HTML.scrolling(title, table))<div class=\"foot noprint\">\(self.csvLink("features"))</div>"
        return "<section><h2>\(title)</h2>\(contents)</section>"
    }

    private func holders(of flag: Flag, isTested: Bool) -> String {
        let now = self.context.now
        let isOn = flag.enabled && [.active, .completed].contains(flag.status) && !flag.isArchived
        guard isOn, flag.start ?? now <= now, flag.end.map({ now < $0 }) ?? true else {
            return flag.isTrueWhileOff
                ? self.say("everybody gets true", "todos reciben true")
                : self.say("nobody", "nadie")
        }
        guard !flag.isTrueWhileOff else {
            return self.say(
                "inverted: true outside its rollout",
                "invertido: true fuera de su rollout"
            )
        }
        guard !isTested else {
            return self.say("the groups of an experiment", "los grupos de un experimento")
        }
        let targeting = flag.targeting
        guard targeting.rules.isEmpty, targeting.prerequisites.isEmpty else {
            return self.say("users chosen by rules", "usuarios elegidos por reglas")
        }
        let audience = self.flagWords.audience(flag.audience).joined(separator: "; ")
        let (share, isAll) = (self.flagWords.percent(flag.rollout), flag.rollout.share == 1)
        let everybody =
            isAll
            ? self.say("everybody", "todos") : share + self.say(" of users", " de los usuarios")
        let text =
            audience.isEmpty
            ? everybody : isAll ? audience : share + self.say(" of ", " de ") + audience
        let isExact = targeting.overrides.isEmpty && targeting.targets.isEmpty
        return isExact ? text : text + self.say(", with exceptions", ", con excepciones")
    }

    private func result(_ figures: UsageFigures?) -> String {
        guard let figures, figures.evaluations > 0 else {
            return self.say("no usage reported", "sin uso reportado")
        }
        let uses = self.format.compact(figures.counts.evaluations)
        var parts = [uses + self.say(" evaluations", " evaluaciones")]
        if let rating = figures.feedback.map({ self.format.decimal($0) }) {
            parts.append(self.say("rated \(rating) of 5", "calificación de \(rating) sobre 5"))
        } else if figures.counts.conversions > 0 {
            parts.append(
                self.text(.conversions, of: figures) + self.say(" converted", " con conversión")
            )
        }
        if figures.counts.errors > 0 {
            parts.append(self.text(.errors, of: figures) + self.say(" errors", " de errores"))
        }
        return parts.joined(separator: ", ")
    }

    func rolledBack(_ tally: ReleaseTally) -> HTML {
        self.list(
            self.say("Rolled back", "Funciones revertidas"),
            tally.rollbacks,
            otherwise: self.say("No rollbacks.", "Sin rollbacks.")
        ) { event in
            let alert = self.store.alert(event.revision)
            let time = alert?.deliveryMilliseconds.map {
                self.say(", in ", ", en ") + self.format.latency(milliseconds: $0)
            }
            let back = tally.returns[event.flag].map {
                self.say(", back since ", ", de vuelta desde el ") + self.format.day($0)
            }
            let reason = self.reason(of: event, alert)
            return """
                <b>\(self.feature(event.flag))</b> \(self.format.day(event.time))\(time ?? "")\(back ?? "")\
                \(reason.isEmpty ? "" : ": " + reason)
                """
        }
    }

    /// A guardrail's evidence in the reader's language, or the reason that a person gave.
    private func reason(of event: Activations.Event, _ alert: Alert?) -> String {
        if let cause = alert.flatMap({ AlertCause($0, in: self.store) }) {
            let evidence = cause.decision.evidence.map {
                self.wording.sentence(
                    self.named($0),
                    isRelease: cause.experiment.isRelease,
                    advises: false
                )
            }
            return evidence.first ?? self.sentence(cause.decision, of: cause.experiment)
        }
        return RecordedReason(event.rollbackReason ?? "").text
    }

    var next: HTML {
        let releases = self.store.releases(in: self.environment, includeFinished: false)
        return self.list(
            self.say("In progress today", "En curso hoy"),
            releases,
            otherwise: self.say("No release is running.", "No hay lanzamientos en curso.")
        ) { release in
            let rollout =
                self.store.flag(self.environment, release.flag)?.rollout
                ?? RolloutPercentage.none
            let share = self.flagWords.percent(rollout)
            let position = ReleaseWords(context: self.context).position(release)
            return """
                <b>\(self.feature(release.flag))</b> \(release.state == .paused ? self.say("paused", "en pausa") : "") \
                \(self.say("at \(share), \(position)", "al \(share), \(position)"))
                """
        }
    }

    private func feature(_ key: FlagKey) -> String {
        let name = self.store.flag(self.environment, key)?.name ?? ""
        return name.isEmpty ? key.rawValue : name
    }

    private func list<Item>(
        _ title: String,
        _ items: [Item],
        otherwise nothing: String,
        _ line: (Item) -> HTML
    ) -> HTML {
        var lines = items.prefix(PanelLimits.reportLinesMax).map(line)
        if items.count > lines.count { lines.append("\(self.more(items.count - lines.count))") }
        if lines.isEmpty { lines = ["\(nothing)"] }
        return """
            <section><h2>\(title)</h2><ul class="lines">\(each: lines, { "<li><p>\($0)</p></li>" })</ul></section>
            """
    }
}
