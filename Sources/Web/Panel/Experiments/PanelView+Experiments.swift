internal import BanderaClientProtocol
internal import BanderaWire
internal import Changes
internal import Experiments
internal import Flags
internal import Markup
internal import Views

extension PanelView {
    /// The sentences that the panel shares with the command line, with the reader's number format.
    var wording: ExperimentWording { self.wording(for: nil) }

    /// The same with everyday words for the units and variations of a plan.
    func wording(for plan: ExperimentPlan?) -> ExperimentWording {
        let terms = plan.map { PlainTerms($0) } ?? PlainTerms()
        return ExperimentWording(
            self.format.language,
            terms: terms,
            time: { [format = self.format] in format.moment($0) },
            number: { [format = self.format] in format.decimal($0, digits: $1) }
        )
    }

    /// The result with the name of its company, plan or region instead of the ID.
    func named(_ result: GuardrailResult) -> GuardrailResult {
        guard let slice = result.slice else { return result }
        var named = result
        let kind = NameKind(attribute: slice.kind.rawValue)
        named.slice?.name = self.directory.name(of: slice.name, kind)
        return named
    }

    /// The decision with names instead of IDs.
    func named(_ decision: SteeringDecision) -> SteeringDecision {
        var named = decision
        named.company = self.directory.name(of: decision.company, .company)
        named.evidence = decision.evidence.map { self.named($0) }
        return named
    }

    /// The experiment with names instead of IDs in its decisions.
    func named(_ experiment: Experiment) -> Experiment {
        var named = experiment
        named.decisions = experiment.decisions.map { self.named($0) }
        return named
    }

    /// An automatic decision with its evidence.
    func sentence(_ decision: SteeringDecision, of experiment: Experiment) -> String {
        self.wording(for: experiment.plan).sentence(self.named(decision), of: experiment)
    }

    /// An experiment of this environment, without the result if it runs.
    func storedExperiment(_ id: Revision) -> Experiment? {
        let experiment = self.store.experiment(id, of: self.environment.organization)
        return experiment?.environment == self.environment ? experiment : nil
    }

    /// The experiment that a form names, if it still runs.
    func runningExperiment(of form: PanelForm) throws -> Experiment {
        guard let experiment = self.storedExperiment(try form.revision("experiment")),
            experiment.isRunning
        else {
            throw InputError(
                self.say("The experiment has already stopped.", "El experimento ya se detuvo."),
                code: .failedPrecondition
            )
        }
        return experiment
    }

    func link(toExperiment id: Revision) -> String { self.link(.experiments, id.description) }

    /// A table whose first column names the rows, and whose other columns hold figures.
    func figures(_ label: String, _ columns: [String], _ rows: [[String]]) -> HTML {
        let body = rows.map { row -> HTML in
            "<tr><th scope=\"row\">\(row.first ?? "")</th>\(each: row.dropFirst(), { "<td class=\"r num\">\($0)</td>" })</tr>"
        }
        return .scrolling(
            label,
            """
            <table class="small"><thead><tr><th>\(columns.first ?? "")</th>\
            \(each: columns.dropFirst(), { "<th class=\"r\">\($0)</th>" })</tr></thead><tbody>\(body)</tbody></table>
            """
        )
    }

    /// Reads `250`, `300 ms`, `2 %` or `0,5 pp`; `nil` if the text is empty.
    func amount(_ text: String) throws -> MetricAmount? {
        guard !text.isEmpty else { return nil }
        // Outside a percentage, a comma can also separate thousands.
        let isPercentage = text.hasSuffix("%") || text.hasSuffix("pp")
        guard
            let amount = try? MetricAmount(
                text: isPercentage ? text.replacing(",", with: ".") : text
            )
        else { throw self.notANumber(text) }
        return amount
    }

    /// Reads a percentage, with or without its sign, as a fraction; `nil` if the text is empty.
    func fraction(_ text: String) throws -> Double? {
        try self.amount(text.isEmpty || text.hasSuffix("%") ? text : text + "%")?.number
    }
}

extension PanelContext {
    /// The experiments and guarded releases with their results, newest first.
    func experiments(includeFinished: Bool) async throws(Status) -> [Experiment] {
        var request = ExperimentsRequest(
            environment: self.environment,
            includeFinished: includeFinished
        )
        var all: [Experiment] = []
        while true {
            let page = try await self.ask(request)
            all += page.experiments
            guard page.hasMore, let last = page.experiments.last else { return all }
            request.after = last.id
        }
    }

    /// One experiment with its result.
    func experiment(_ id: Revision) async throws(Status) -> Experiment {
        guard let stored = self.storedExperiment(id) else { throw Status(code: .notFound) }
        let request = ExperimentsRequest(
            environment: self.environment,
            flag: stored.flag.rawValue,
            includeFinished: true,
            after: Revision(id.rawValue + 1)
        )
        guard let found = try await self.ask(request).experiments.first, found.id == id else {
            throw Status(code: .notFound)
        }
        return found
    }
}

extension Flag {
    /// The experiment that controls the flag; `nil` also during a guarded release.
    var experiment: Revision? { self.release == nil ? self.phase?.experiment : nil }
}

extension Experiment {
    /// The variation of the control group.
    var control: String { self.plan.variations.first?.variation ?? "" }

    /// The icon of its recommendation; its name is also a color.
    var icon: PanelIcon {
        switch self.result?.recommendation {
        case .ship: .good
        case .guardrailBreached: .bad
        case .brokenSplit, .multipleExposures, .keepControl: .warn
        case .inconclusive: .info
        case .noExposures, .noOutcomes, .keepMeasuring, .promising, nil:
            self.isRunning ? .clock : .info
        }
    }
}

extension ReaderFormat {
    /// `+6.6 %` for 0.066.
    func change(_ share: Double, digits: Int = 1) -> String {
        (share > 0 ? "+" : "") + self.percent(share, digits: digits)
    }

    /// `6.6 (2.1 to 11)`, or a dash.
    func interval(_ interval: ResultInterval?, _ text: (Double) -> String) -> String {
        interval.map {
            "\(text($0.estimate)) (\(text($0.lower)) \(self.language.either("to", "a")) \(text($0.upper)))"
        } ?? "–"
    }
}
