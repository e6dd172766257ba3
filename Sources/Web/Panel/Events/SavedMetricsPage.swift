internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Markup
internal import Views

/// The metrics that an organization has defined once.
struct SavedMetricsPage: PanelPage {
    let context: PanelContext
    private let frame: EventsFrame
    private let metrics: [SavedMetric]

    init(_ context: PanelContext) async throws {
        self.context = context
        self.frame = try await EventsFrame(context)
        self.metrics = try await context.ask(
            SavedMetricsRequest(
                organization: context.environment.organization,
                atLeast: context.store.applied
            )
        ).metrics
    }

    var contents: HTML {
        let save = MetricSaveAction(context: self.context)
        let hint = self.say(
            "Write @name in a goal, a guardrail or a breakdown. A running experiment keeps the definition that it started with.",
            "Escribe @nombre en un objetivo, un guardrail o un desglose. Un experimento en curso conserva la definición con la que empezó."
        )
        return self.frame.html(
            """
            <p>\(hint)</p>\(if: !self.metrics.isEmpty, "<ul class=\"todo\">\(each: self.metrics, self.row)</ul>")
            <p class="acts">\(self.opener("\(save.title)…", dialog: MetricSaveAction.name, needs: MetricSaveAction.right))</p>\(save.dialog)
            """,
            needsEvents: false
        )
    }

    private func row(_ metric: SavedMetric) -> HTML {
        """
        <li id="metric-\(metric.name)">\(icon: .chart)<p><b><a href="\(self.link(.events, "breakdown", query: [("metrics", "@" + metric.name)]))">@\(metric.name)</a></b>\
        <code>\(metric.definition)</code> \(metric.description)</p>\
        \(self.button(self.tell("Remove", "Eliminar"), MetricRemoveAction.self, [("name", metric.name)]))</li>
        """
    }
}
