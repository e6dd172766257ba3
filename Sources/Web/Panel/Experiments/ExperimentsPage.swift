internal import Experiments
internal import Flags
internal import Gateway
internal import Markup

/// The experiments of an environment; running ones come first.
struct ExperimentsPage: PanelPage {
    let context: PanelContext
    private let experiments: [Experiment]

    init(_ context: PanelContext) async throws {
        self.context = context
        let all = try await context.experiments(includeFinished: true).filter { !$0.isRelease }
        self.experiments = all.filter(\.isRunning) + all.filter { !$0.isRunning }
    }

    var contents: HTML {
        let start = ExperimentStartPage.link(self.context)
        guard !self.experiments.isEmpty else {
            let text = self.say(
                "An experiment gives the variations of a flag to random groups, and measures which one does best.",
                "Un experimento reparte al azar las variaciones de un flag y mide cuál funciona mejor."
            )
            return """
                <div class="head"><h1>\(self.title)</h1></div>
                \(self.empty(self.say("No experiments yet", "Aún no hay experimentos"), text, action: start))
                """
        }
        let pagination = Pagination(self.context, total: self.experiments.count)
        return """
            <div class="head"><h1>\(self.title)</h1>\(start)</div>
            <ul class="todo requests">\(each: self.experiments[pagination.range], self.row)</ul>
            \(pagination.footer(csv: "experiments"))
            """
    }

    func download(_ name: String) -> WebResponse? {
        guard name == "experiments" else { return nil }
        let rows = self.experiments.map { experiment -> [String] in
            [
                experiment.id.description, experiment.flag.rawValue,
                experiment.plan.goal?.text ?? "",
                experiment.result?.recommendation.rawValue ?? "", experiment.winner,
                experiment.startedAt.rfc3339, experiment.stoppedAt?.rfc3339 ?? "",
            ]
        }
        return CSVTable(
            columns: [
                "id", "flag", "goal", "recommendation", "winner", "started_at", "stopped_at",
            ],
            rows: rows
        ).download(as: name)
    }

    private func row(_ experiment: Experiment) -> HTML {
        """
        <li id="experiment-\(experiment.id.description)" class="\(experiment.icon.rawValue)">\(icon: experiment.icon)
        <div><p><b><a href="\(self.link(toExperiment: experiment.id))">\(experiment.flag.rawValue)</a></b>\
        \(self.wording(for: experiment.plan).headline(experiment))</p>
        <small>\(ExperimentPlanView(context: self.context, plan: experiment.plan).progress(of: experiment))</small></div></li>
        """
    }
}
