internal import BanderaWire
internal import Drills
internal import Flags
internal import Gateway
internal import Markup

/// The report of one drill, for operators.
struct DrillReportPage: PanelPage {
    let context: PanelContext
    private let json: [UInt8]
    private let page: DrillPage

    init(_ context: PanelContext) async throws {
        guard context.may(.manageCluster) else {
            throw Status(code: .permissionDenied, message: .drillsForOperators)
        }
        guard let drill = await context.drills(named: context.address.rest.joined())?.first
        else {
            throw Status(code: .notFound, message: .noDrillReport)
        }
        self.context = context
        self.json = drill.json
        self.page = DrillPage(drill.report, language: context.format.language)
    }

    var title: String { self.page.title }
    var scripts: [String] { ["charts.js"] }
    var style: String { "drill" }

    var contents: HTML {
        """
        <div class="head"><nav class="crumbs" aria-label="\(self.say("Breadcrumb", "Ruta"))">\
        <a href="\(self.link(.cluster))#drills">\(self.say("Drills", "Simulacros"))</a> / \(self.title)</nav>
        <div class="acts noprint"><button class="button scripted" type="button" data-print>\
        \(icon: .print)\(self.say("Print", "Imprimir"))</button>\
        <a class="button" href="\(self.link(changing: ["download": "json"]))" download>JSON</a></div></div>
        \(self.page.contents)
        """
    }

    func download(_ name: String) async throws -> WebResponse? {
        name == "json" ? .download("drill.json", type: "application/json", self.json) : nil
    }
}
