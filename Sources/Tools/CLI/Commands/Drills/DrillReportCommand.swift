internal import ArgumentParser
internal import BanderaValues
internal import Drills
internal import Markup

/// The command `bandera drill report`.
struct DrillReportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "report",
        abstract: "List earlier drills, or show the report of one.",
        discussion: """
              bandera drill report
              bandera drill report 20261218T143200-leader-kill
              bandera drill report report.json --page report.html --language es

            Every drill writes its report to ~/.local/state/bandera/drills (or XDG_STATE_HOME), as \
            JSON and as a page in English and Spanish that needs no network.

            JSON fields: drill, title, hypothesis, cluster, actor, started_at, injected_at, \
            ended_at, verdict, reason, faults, objectives (measure, limit, value), timeline (at, \
            kind, node, text), writes, pushes, evaluations, nodes, moves, series. Times are \
            milliseconds from the first fault.
            """
    )

    @Argument(
        help: ArgumentHelp("The name or file of a report (default: list all).", valueName: "report")
    )
    var report: String?

    @Option(
        help: ArgumentHelp(
            "Write the report as a page in --language to this file.",
            valueName: "file"
        ),
        completion: .file(extensions: ["html"])
    )
    var page: String?

    @OptionGroup var language: LanguageOption
    @OptionGroup var output: OutputOptions

    func run() async throws {
        let format = try self.output.format()
        let language = try self.language.checked()
        guard let name = self.report else {
            guard self.page == nil else {
                throw CommandFailure.usage("--page needs the name of a report")
            }
            let reports = try DrillArchive.all()
            StandardStreams.output(try DrillRendering.list(reports).rendered(format))
            return
        }
        let report = try DrillArchive.report(name)
        if let page = self.page {
            try DrillArchive.write(Array(DrillPage(report, language: language).html.utf8), to: page)
        }
        StandardStreams.output(
            try DrillRendering.document([report], isList: false).rendered(format)
        )
    }
}
