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
            <section aria-labelledby="drills"><div class="head"><h2 id="drills">\(self.say("Drills", "Simulacros"))</h2>
            \(self.opener("\(icon: .drill)\(self.runTitle)…", dialog: "run-drill", needs: .manageCluster))</div>
            <ol class="drills">\(each: self.drills ?? [], self.entry)</ol>
            <div class="foot"><p>\(self.hint)</p>\(if: self.drills?.isEmpty == false, self.csvLink("drills"))</div>
            </section>\(self.instructions)
            """
    }

    private var runTitle: String { self.say("Run a drill", "Ejecutar un simulacro") }

    /// A drill stops nodes, also the one that serves the page, so its clients run outside the cluster.
    private var instructions: HTML {
        let drills = [
            (self.say("The leader crashes", "El líder se cae"), "leader-kill"),
            (
                self.say("The region of the leader is lost", "Se pierde la región del líder"),
                "region-loss"
            ),
            (self.say("Every node is restarted", "Se reinicia cada nodo"), "rolling-restart"),
            (
                self.say("Try it on a temporary cluster", "Pruébalo en un clúster temporal"),
                "leader-kill --demo"
            ),
        ]
        let lead = self.tell(
            "A drill causes real failures and measures them from outside the cluster, so you start it in a terminal. Every node needs <code>\"drills\": true</code> in its configuration. <code>bandera drill list</code> shows all drills.",
            "Un simulacro provoca fallas reales y las mide desde fuera del clúster, por eso se inicia en una terminal. Cada nodo necesita <code>\"drills\": true</code> en su configuración. <code>bandera drill list</code> muestra todos los simulacros."
        )
        return """
            <dialog id="run-drill" class="broad" aria-labelledby="run-drill-title"><form method="dialog">\
            <h2 id="run-drill-title">\(self.runTitle)</h2><p>\(lead)</p>
            <dl class="commands">\(each: drills, { "<dt>\($0.0)</dt><dd><code>bandera drill run \($0.1)</code></dd>" })</dl>
            <div class="acts"><button class="button" type="button" commandfor="run-drill" command="close">\(self.say("Close", "Cerrar"))</button></div></form></dialog>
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
