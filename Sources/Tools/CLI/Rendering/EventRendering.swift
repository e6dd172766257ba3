internal import BanderaClientProtocol
internal import Experiments
internal import Flags

/// Prints raw events.
enum EventRendering {
    private static let columns: [Table.Column] =
        ["TIME", "NAME", "FLAG", "VARIATION", "USER", "COMPANY", "PLAN"].map(Table.Column.words)
        + [.numbers("COUNT"), .numbers("VALUE"), .words("METADATA")]

    static func document(_ page: RawEventsResponse) -> Document {
        Document(table: Table(self.columns, rows: page.events.map(self.cells)), json: page)
    }

    /// One event of a tail.
    static func line(_ event: RawEvent) -> String {
        Table.line(
            self.cells(event).map(Table.printable),
            widths: [24, 10, 20, 9, 12, 10, 10, 3, 7, 0],
            columns: self.columns
        )
    }

    static func document(
        _ settings: EventSettingsResponse,
        of environment: EnvironmentID
    ) -> Document {
        let users = settings.hashesUsers ? "hashed" : "as they are"
        let text =
            "\(environment) keeps events for \(settings.days) days, with user IDs \(users). Storage: \(settings.storage)."
            + (["", Role.viewer.rawValue].contains(settings.readers)
                ? "" : " Reading them requires the role \(settings.readers).")
        return Document(
            text: settings.days == 0 ? "\(environment) keeps no events." : text,
            json: settings
        )
    }

    static func warn(of gaps: EventGaps, _ others: [Phrase] = [], in language: Language = .english)
    {
        for warning in others + gaps.warnings {
            StandardStreams.warn(Table.printable(warning.text(in: language)))
        }
    }

    private static func cells(_ event: RawEvent) -> [String] {
        [
            event.time.rfc3339, event.name, event.flag, event.variation, event.user, event.company,
            event.plan, "\(event.count)",
            event.value == 0 ? "" : Value.number(event.value).json,
            event.metadata == .object([]) ? "" : event.metadata?.json ?? "",
        ]
    }
}

extension ExperimentRendering {
    /// Metrics by segment and variation; with comparisons, also their findings.
    func table(_ results: [MetricResult], by dimension: UsageDimension, comparisons: Int) -> String
    {
        let (headings, rows) = self.wording.table(
            results,
            by: dimension,
            isComparison: comparisons > 0
        )
        let columns = headings.map {
            Table.Column(heading: $0.heading.uppercased(), isNumeric: $0.isNumeric)
        }
        return Table(columns, rows: rows).text
            + (comparisons > 1
                ? "\n" + self.paragraph(self.wording.correction(for: comparisons)) : "")
    }

    /// The secondary goals; empty without any, and while the groups cannot be compared.
    func secondaryGoals(_ experiment: Experiment) -> String {
        guard let result = experiment.result, result.isComparable, !result.secondaryGoals.isEmpty
        else { return "" }
        let comparisons = result.secondaryGoals.count * (experiment.plan.variations.count - 1)
        return self.section(
            self.say("Secondary goals", "Objetivos secundarios"),
            [self.table(result.secondaryGoals, by: .total, comparisons: comparisons)]
        )
    }
}
