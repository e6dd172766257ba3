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
    private var rows: [AuditRow] = []
    private var hasMore = false
    private var isPruned = false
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
        request.limit = UInt32(PanelLimits.rowsMax)
        request.before = UInt64(context.parameter("before")) ?? request.before
        let answer = try await context.ask(request)
        (self.rows, self.hasMore) = (answer.rows, answer.hasMore)
        self.isPruned = !answer.hasMore && answer.prunedThrough > .zero
    }

    var contents: HTML {
        let verify = self.button(
            "\(icon: .check)\(self.say("Verify", "Verificar"))",
            VerifyHistoryAction.self,
            [("organization", self.selection.organization)]
        )
        return """
            <div class="head"><h1>\(self.title)</h1><div class="acts">\
            \(if: self.calls == nil, "\(self.liveSwitch)\(if: self.selection.seesOrganization, verify)\(self.exports)")</div></div>
            \(self.selection.html(actors: self.calls?.actors ?? self.rows.map(\.actor)))
            \(self.calls?.html ?? self.changes)\(if: self.isPruned, self.prunedNotice)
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
        guard let newest = self.rows.first else { return "" }
        return """
            <a class="button" href="\(self.link(changing: ["before": String(newest.id + 1)]))">\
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
        guard let last = self.rows.last else {
            return self.noMatch(self.say("No entry matches", "Ninguna entrada coincide"))
        }
        // One command can record the same action for a flag and for its release.
        let shown = self.rows.filter { row in
            row.kind != "release"
                || !self.rows.contains {
                    $0.kind == "flag" && $0.revision == row.revision && $0.action == row.action
                }
        }
        let days = Dictionary(grouping: shown) { self.format.dayNumber($0.time) }.sorted {
            $0.key > $1.key
        }
        let earlier: HTML = """
            <a href="\(self.link(changing: ["before": String(last.id)]))">\(self.say("Earlier", "Anteriores"))\(icon: .right)</a>
            """
        let note = self.say(
            "Entries form a SHA-256 hash chain. Time zone: \(self.format.zone.name).",
            "Las entradas forman una cadena de hashes SHA-256. Zona horaria: \(self.format.zone.name)."
        )
        return """
            <div class="entries" id="entries">\(each: days, { self.day($0.key, $0.value) })</div>
            <div class="foot">\(if: self.hasMore, earlier)<span>\(note)</span></div>
            """
    }

    private func day(_ number: Int64, _ rows: [AuditRow]) -> HTML {
        let age = self.format.dayNumber(self.context.now) - number
        let name =
            age == 0
            ? self.say("Today, ", "Hoy, ") : age == 1 ? self.say("Yesterday, ", "Ayer, ") : ""
        return """
            <section id="day-\(String(number))"><h2>\(name)\(self.format.day(rows[0].time))</h2>
            <ol>\(each: rows, { AuditEntry(sentence: AuditSentence(context: self.context, row: $0)).html })</ol></section>
            """
    }
}
