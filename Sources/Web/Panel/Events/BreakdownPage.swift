internal import BanderaClientProtocol
internal import BanderaWire
internal import Experiments
internal import Flags
internal import Gateway
internal import Markup
internal import Measurement
internal import Views

/// Any metric by variation and dimension, from raw events.
struct BreakdownPage: PanelPage {
    let context: PanelContext
    private let frame: EventsFrame
    private let request: BreakdownRequest
    private var result: Result<BreakdownResponse, Status>?

    init(_ context: PanelContext) async throws {
        self.context = context
        self.frame = try await EventsFrame(context)
        let experiment = Revision(UInt64(context.parameter("experiment")) ?? 0)
        let key = experiment == .zero ? context.parameter("flag").trimmed : ""
        let isHoldout = context.parameter("as") == "holdout"
        self.request = BreakdownRequest(
            environment: context.environment,
            from: experiment == .zero ? self.frame.request.from : Timestamp(milliseconds: 0),
            metrics: context.parameter("metrics").split(separator: ",").map { String($0).trimmed },
            by: UsageDimension(rawValue: context.parameter("by")) ?? .total,
            flag: isHoldout ? "" : key,
            experiment: experiment,
            holdout: isHoldout ? key : "",
            atLeast: context.store.applied,
            step: UInt32(context.parameter("step")) ?? 0
        )
        guard self.frame.isKeeping else { return }
        // A mistyped metric must leave the form in place.
        do { self.result = .success(try await context.ask(self.request)) } catch {
            self.result = .failure(error)
        }
    }

    /// Each round would read all events of the period.
    static func isLive(_ context: PanelContext) -> Bool { false }

    private var dimensions: [(String, String)] {
        UsageDimension.allCases.filter { $0 != .total }.map { ($0.rawValue, self.wording.name($0)) }
    }

    var contents: HTML {
        let id = self.request.experiment.description
        let steps =
            self.storedExperiment(self.request.experiment)?.steps.map {
                ("\($0.step)", self.say("Step \($0.step)", "Paso \($0.step)"))
            } ?? []
        let choice = self.filter("step", any: self.say("Latest step", "Último paso"), steps)
        let scope: HTML =
            self.request.experiment == .zero
            ? """
            \(self.frame.input("flag", "Flag"))\(self.filter("as", any: self.say("By variation", "Por variación"), [("holdout", self.say("As a holdout", "Como holdout"))]))\
            \(self.frame.periodFilter)
            """
            : "\(HTML.hidden([("experiment", id)]))\(if: steps.count > 1, choice)<a href=\"\(self.link(.experiments, id))\">\(self.say("Experiment", "Experimento")) \(id)</a>"
        return self.frame.html(
            """
            <form class="filters" id="breakdown">\(self.frame.input("metrics", self.say("Metrics, such as conversion, sum(order)", "Métricas, como conversion, sum(order)")))
            \(self.filter("by", any: self.wording.name(UsageDimension.total), self.dimensions))\(scope)
            <button class="button go">\(self.say("Compute", "Calcular"))</button></form>\(self.figures)
            """
        )
    }

    private var figures: HTML {
        switch self.result {
        case nil: return ""
        case .failure(let status)?:
            return .notice(.bad, .message(status.phrase, in: self.format.language))
        case .success(let response)?:
            let table = self.table(
                response.results,
                by: self.request.by,
                comparisons: Int(response.comparisons),
                label: self.title
            )
            let warnings = response.warnings.map(Phrase.eventWarning)
            return
                "\(self.frame.notices(response.gaps, warnings))\(if: !response.results.isEmpty, table)"
        }
    }
}
