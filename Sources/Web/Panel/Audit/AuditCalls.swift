internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Service
internal import TimeZones

/// Rejected calls or reads, which the cluster counts by the hour.
struct AuditCalls: PanelView {
    let context: PanelContext
    private let since: Timestamp
    /// Newest first.
    private var calls: [HourlyCalls] = []
    private var isComplete = false

    init(_ selection: AuditFilter) async throws {
        let context = selection.context
        let period = try selection.period()
        let end = period.until ?? context.now.advanced(by: 1)
        self.context = context
        self.since = period.since ?? end.advanced(by: -PanelLimits.auditCallDays * 86_400_000)
        let search = TextSearch(context.parameter("q"))
        var request = CallCountsRequest(
            organization: selection.organization,
            since: self.since,
            until: end,
            actor: context.parameter("who")
        )
        for _ in 0..<PanelLimits.auditCallAnswersMax where !self.isComplete {
            let answer = try await context.ask(request)
            self.calls += answer.calls.filter {
                $0.isDenied == (selection.tab == .rejected)
                    && search.matches([$0.actor, $0.method])
            }
            request.after = answer.calls.last?.place ?? ""
            self.isComplete = !answer.hasMore
        }
        self.calls.reverse()
    }

    var actors: [String] { self.calls.prefix(PanelLimits.choicesMax).map(\.actor) }

    var table: CSVTable {
        CSVTable(
            columns: ["hour", "actor", "method", "count", "rejected"],
            rows: self.calls.map {
                [
                    self.format.zone.rfc3339($0.start), Principal($0.actor).words, $0.method,
                    String($0.count), String($0.isDenied),
                ]
            }
        )
    }

    var html: HTML {
        let day = self.format.day(self.since)
        let note = self.say(
            "The cluster counts reads by people, and calls without permission, by the hour. Shown since \(day).",
            "El clúster cuenta por hora las lecturas de personas y las llamadas sin permiso. Se muestran desde el \(day)."
        )
        let partial = self.tell(
            "This period has too many entries, and the newest are missing. Choose fewer days or one person.",
            "Este periodo tiene demasiadas entradas y faltan las más recientes. Elige menos días o una persona."
        )
        guard !self.calls.isEmpty || !self.isComplete else {
            return self.empty(self.say("No entry matches", "Ninguna entrada coincide"), note)
        }
        let pages = Pagination(self.context, total: self.calls.count)
        let name = self.say("Calls", "Llamadas")
        let table: HTML = """
            <table><thead><tr><th>\(self.say("Hour", "Hora"))</th><th>\(self.say("Person or token", "Persona o token"))</th>\
            <th>\(self.say("Method", "Método"))</th><th class="r">\(name)</th></tr></thead>
            <tbody>\(each: self.calls[pages.range], self.row)</tbody></table>
            """
        return """
            \(if: !self.isComplete, .notice(.warn, partial))\(HTML.scrolling(name, table))
            \(pages.footer(csv: "calls"))<p class="after">\(note)</p>
            """
    }

    private func row(_ calls: HourlyCalls) -> HTML {
        """
        <tr><td>\(self.format.time(calls.start))</td>\
        <th scope="row">\(self.login(calls.actor))<small>\(self.credential(of: calls.actor))</small></th>\
        <td><code>\(calls.method)</code></td><td class="r num">\(self.format.whole(calls.count))</td></tr>
        """
    }
}
