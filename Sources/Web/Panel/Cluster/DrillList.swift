internal import Drills
internal import Flags
internal import Markup

/// The latest drills.
///
/// Only operators see them.
struct DrillList: PanelView {
    let context: PanelContext
    /// `nil` if the node has no folder of reports.
    private var drills: [SavedDrill]?

    init(_ context: PanelContext) async {
        self.context = context
        self.drills = await context.drills()
    }

    var html: HTML {
        guard self.context.may(.manageCluster) else { return "" }
        return """
            <section aria-labelledby="drills"><h2 id="drills">\(self.say("Drills", "Simulacros"))</h2>
            <ol class="drills">\(each: self.drills ?? [], self.entry)</ol>
            <div class="foot"><p>\(self.hint)</p>\(if: self.drills?.isEmpty == false, self.csvLink("drills"))</div>
            </section>
            """
    }

    var table: CSVTable {
        CSVTable(
            columns: ["started_at", "drill", "verdict", "actor"],
            rows: (self.drills ?? []).map(\.report).map {
                [$0.startedAt.rfc3339, $0.drill, $0.verdict.rawValue, $0.actor]
            }
        )
    }

    private var hint: HTML {
        guard self.drills != nil else {
            return self.tell(
                "To see reports here, set <code>web.drill_reports</code> in the node's configuration.",
                "Para ver los informes aquí, define <code>web.drill_reports</code> en la configuración del nodo."
            )
        }
        let command: HTML = "<code>bandera drill run leader-kill</code>"
        return self.tell(
            "To rehearse a failure, run \(command). Its report appears here.",
            "Para ensayar una falla, ejecuta \(command). Su informe aparece aquí."
        )
    }

    private func entry(_ drill: SavedDrill) -> HTML {
        let (report, words) = (drill.report, DrillWords(self.format.language))
        let icon: PanelIcon =
            report.verdict == .passed ? .good : report.verdict == .failed ? .bad : .warn
        return """
            <li id="drill-\(drill.name)"><details><summary>\(icon.html(class: "i \(icon.rawValue)"))\
            <span><b>\(DrillPage(report, language: words.language).title)</b> \
            <span class="any">\(words.verdict(of: report))</span></span>\
            <small>\(self.format.moment(report.startedAt))</small>\(icon: .down)</summary>
            <dl class="facts">\(each: words.figures(of: report), { "<div><dt>\($0.name)</dt><dd>\($0.value)</dd></div>" })
            <div><dt>\(self.say("Full report", "Informe completo"))</dt>\
            <dd><a href="\(self.link(.cluster, drill.name))">\(self.say("Open", "Abrir"))</a></dd></div>
            </dl></details></li>
            """
    }
}
