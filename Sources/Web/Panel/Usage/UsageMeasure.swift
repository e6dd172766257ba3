internal import Flags
internal import Markup

/// A figure of usage: a chart, or a column of a table.
///
/// The raw value is its column in CSV files.
enum UsageMeasure: String, CaseIterable {
    case evaluations
    case errors = "error_percent"
    case latency = "mean_latency_ms"
    case adoption = "adoption_percent"
    case conversions = "conversion_percent"
    case feedback

    func value(_ figures: UsageFigures) -> Double? {
        switch self {
        case .evaluations: figures.evaluations
        case .errors: figures.errorPercent
        case .latency: figures.latencyMilliseconds
        case .adoption: figures.adoptionPercent
        case .conversions: figures.conversionPercent
        case .feedback: figures.feedback
        }
    }

    /// A CSV table of all measures, after a first column of names.
    static func table(by column: String, _ rows: [(String, UsageFigures)]) -> CSVTable {
        CSVTable(
            columns: [column] + Self.allCases.map(\.rawValue),
            rows: rows.map { name, figures in [name] + Self.allCases.map { $0.cell(figures) } }
        )
    }

    /// The value for spreadsheets: no unit, and a decimal point.
    func cell(_ figures: UsageFigures) -> String {
        self.value(figures).map { Value.number(($0 * 10_000).rounded() / 10_000).json } ?? ""
    }
}

/// Usage in the reader's words.
extension PanelView {
    func name(of measure: UsageMeasure) -> String {
        switch measure {
        case .evaluations: self.say("Evaluations", "Evaluaciones")
        case .errors: self.say("Errors", "Errores")
        case .latency: self.say("Mean latency", "Latencia media")
        case .adoption: self.say("Adoption", "Adopción")
        case .conversions: self.say("Conversions", "Conversiones")
        case .feedback: self.say("Feedback, 0 to 5", "Valoración, 0 a 5")
        }
    }

    func name(of span: UsageSpan) -> String {
        switch span {
        case .hour: self.say("1 hour", "1 hora")
        case .day: self.say("24 hours", "24 horas")
        case .week: self.say("7 days", "7 días")
        case .fortnight: self.say("14 days", "14 días")
        case .month: self.say("30 days", "30 días")
        case .year: self.say("1 year", "1 año")
        }
    }

    /// A value with its unit.
    func text(_ value: Double?, as measure: UsageMeasure) -> String {
        guard let value else { return "–" }
        return switch measure {
        case .evaluations where value >= 10_000:
            self.format.compact(UInt64(exactly: value.rounded()) ?? .max)
        case .evaluations, .feedback: self.format.decimal(value)
        case .errors: self.format.percent(value / 100, digits: 2)
        case .adoption, .conversions: self.format.percent(value / 100, digits: value < 10 ? 1 : 0)
        case .latency: self.format.latency(milliseconds: value)
        }
    }

    func text(_ measure: UsageMeasure, of figures: UsageFigures) -> String {
        self.text(measure.value(figures), as: measure)
    }

    /// The heads of columns of measures.
    func heads(of measures: [UsageMeasure]) -> HTML {
        "\(each: measures, { "<th class=\"r\">\(self.name(of: $0))</th>" })"
    }

    /// The cells below `heads(of:)`.
    func cells(_ measures: [UsageMeasure], of figures: UsageFigures) -> HTML {
        "\(each: measures, { "<td class=\"r num\">\(self.text($0, of: figures))</td>" })"
    }

    /// Tells that a limit of rows was reached.
    var incompleteNotice: HTML {
        .notice(
            .warn,
            self.tell(
                "<b>The figures are incomplete.</b> The oldest records of the period are not counted: they have expired or were pruned, or there are too many.",
                "<b>Las cifras están incompletas.</b> No se cuentan los registros más antiguos del periodo: vencieron, se depuraron o son demasiados."
            )
        )
    }
}

extension ReaderFormat {
    /// `0.25 ms`, `41.2 ms`, `1.84 s`.
    func latency(milliseconds: Double) -> String {
        milliseconds < 1_000
            ? self.decimal(milliseconds, digits: milliseconds < 1 ? 2 : 1) + "\u{A0}ms"
            : self.decimal(milliseconds / 1_000, digits: 2) + "\u{A0}s"
    }

    /// `+0.5`, `−2`, `0`.
    func signed(_ number: Double, digits: Int = 1) -> String {
        let text = self.decimal(number, digits: digits)
        return number > 0 && text != "0" ? "+" + text : text
    }
}
