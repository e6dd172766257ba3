internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import TimeZones

/// The audit log: changes, rejected calls and reads, newest first.
struct AuditPage: PanelPage {
    let context: PanelContext
    private let selection: AuditFilter
    /// `nil` on the tabs of calls.
    private var rows: AuditRows?
    /// `nil` on the tab of changes.
    private var calls: AuditCalls?

    init(_ context: PanelContext) async throws {
        self.context = context
        self.selection = AuditFilter(context: context)
        guard self.selection.tab == .changes else {
            self.calls = try await AuditCalls(self.selection)
            return
        }
        var request = try self.selection.request()
        request.before = UInt64(context.parameter("before")) ?? request.before
        self.rows = try await AuditRows(request) { try await context.ask($0) }
    }

    private var groups: [AuditRows.Group] { self.rows?.groups ?? [] }

    var contents: HTML {
        let verify = self.button(
            "\(icon: .check)\(self.say("Verify", "Verificar"))",
            VerifyHistoryAction.self,
            [("organization", self.selection.organization)]
        )
        return """
            <div class="head"><h1>\(self.title)</h1><div class="acts">\
            \(if: self.calls == nil, "\(self.liveSwitch)\(if: self.selection.seesOrganization, verify)\(self.exports)")</div></div>
            \(self.selection.html(actors: self.calls?.actors ?? self.groups.map(\.row.actor)))
            \(self.calls?.html ?? self.changes)\(if: self.rows?.isPruned == true, self.prunedNotice)
            """
    }

    func download(_ name: String) async throws -> WebResponse? {
        if let calls = self.calls { return name == "calls" ? calls.table.download(as: name) : nil }
        return try await AuditExport(selection: self.selection).file(name)
    }

    /// An address with `before` does not get new rows, so that one can read a busy log.
    private var liveSwitch: HTML {
        guard self.context.parameter("before").isEmpty else {
            return """
                <a class="button" href="\(self.link(changing: ["before": ""]))">\(icon: .play)\
                \(self.say("Show the newest", "Ver lo más reciente"))</a>
                """
        }
        guard let newest = self.groups.first?.row else { return "" }
        return """
            <a class="button" href="\(self.link(changing: ["before": String(HistoryRowID(after: newest.revision).rawValue)]))">\
            \(icon: .pause)\(self.say("Pause", "Pausar"))</a>
            """
    }

    private var exports: HTML {
        let link = { (name: String) in self.link(changing: ["download": name, "before": ""]) }
        return """
            <details class="menu"><summary class="button">\(self.say("Export", "Exportar"))\(icon: .down)</summary>
            <div class="sheet"><a href="\(link("audit"))">CSV<small>\(self.say("these filters", "estos filtros"))</small></a>
            <a href="\(link("json"))">JSON<small>\(self.say("with hashes", "con hashes"))</small></a></div></details>
            """
    }

    private var changes: HTML {
        guard !self.groups.isEmpty else {
            return self.noMatch(self.say("No entry matches", "Ninguna entrada coincide"))
        }
        let days = Dictionary(grouping: self.groups) { self.format.dayNumber($0.row.time) }.sorted {
            $0.key > $1.key
        }
        let earlier: HTML = """
            <a href="\(self.link(changing: ["before": String(self.rows?.next ?? 0)]))">\(self.say("Earlier", "Anteriores"))\(icon: .right)</a>
            """
        let note = self.say(
            "Entries form a SHA-256 hash chain. Time zone: \(self.format.zone.name).",
            "Las entradas forman una cadena de hashes SHA-256. Zona horaria: \(self.format.zone.name)."
        )
        return """
            <div class="entries" id="entries">\(each: days, { self.day($0.key, $0.value) })</div>
            <div class="foot">\(if: self.rows?.next != nil, earlier)<span>\(note)</span></div>
            """
    }

    private func day(_ number: Int64, _ groups: [AuditRows.Group]) -> HTML {
        let age = self.format.dayNumber(self.context.now) - number
        let name =
            age == 0
            ? self.say("Today, ", "Hoy, ") : age == 1 ? self.say("Yesterday, ", "Ayer, ") : ""
        return """
            <section id="day-\(String(number))"><h2>\(name)\(self.format.day(groups[0].row.time))</h2>
            <ol>\(each: groups, { AuditEntry(sentence: AuditSentence(context: self.context, row: $0.row, parts: $0.parts)).html })</ol></section>
            """
    }
}
