package import Flags
internal import Markup

/// Describes experiments and guardrails in plain words, for the command line, the panel and alerts.
///
/// The texts contain names and queries that users chose. Callers escape them.
package struct ExperimentWording: Sendable {
    /// Formats a number with at most so many decimals.
    package typealias NumberFormat = @Sendable (_ number: Double, _ decimals: Int) -> String

    private let language: Language
    private let format: NumberFormat
    let time: @Sendable (Timestamp) -> String
    /// `nil` for the terms of statistics and straight quotes.
    private var terms: PlainTerms?

    package init(
        _ language: Language,
        terms: PlainTerms? = nil,
        time: @escaping @Sendable (Timestamp) -> String = { $0.rfc3339 },
        number: @escaping NumberFormat = { NumberText.text($0, decimals: $1) }
    ) {
        self.language = language
        self.format = number
        self.time = time
        self.terms = terms
    }

    /// The same wording, in which the units of a plan are users or companies.
    package func about(_ plan: ExperimentPlan) -> ExperimentWording {
        var wording = self
        if self.terms == nil { wording.terms = PlainTerms(unit: plan.unit) }
        return wording
    }

    /// The name of a variation for people.
    package func name(ofVariation name: String) -> String {
        self.terms?.name(ofVariation: name, in: self.language) ?? name
    }

    /// The same in quotes.
    package func quoted(variation: String) -> String {
        self.quoted(self.name(ofVariation: variation))
    }

    func quoted(_ text: String) -> String {
        self.terms?.isTypographic != true
            ? "\"\(text)\"" : self.language.either("“\(text)”", "«\(text)»")
    }

    /// Such as "error rate" or "mean order_value", in lower case.
    package func name(_ metric: FlagMetric) -> String {
        let event = metric.event
        let name =
            switch (metric.aggregation, BuiltInEvent(rawValue: event)) {
            case (.share, .conversion): self.say("conversion", "conversión")
            case (.rate, .error) where metric.per == FlagMetric.errorRate.per:
                self.say("error rate", "tasa de errores")
            case (.mean, .latency): self.say("mean latency", "latencia media")
            case (.mean, .feedback): self.say("mean feedback", "calificación media")
            case (.share, _): self.say("share with \(event)", "proporción con \(event)")
            case (.count, _): self.say("\(event) events per unit", "eventos \(event) por unidad")
            case (.sum, _): self.say("\(event) per unit", "\(event) por unidad")
            case (.mean, _): self.say("mean \(event)", "promedio de \(event)")
            case (.rate, _): self.say("\(event) per \(metric.per)", "\(event) por \(metric.per)")
            }
        guard let level = metric.quantile.map(FlagMetric.percentile) else { return name }
        return self.say("\(name) (\(level) of units)", "\(name) (\(level) de las unidades)")
    }

    /// "lower is better" or "higher is better".
    package func direction(_ metric: FlagMetric) -> String {
        metric.lowerIsBetter
            ? self.say("lower is better", "menos es mejor")
            : self.say("higher is better", "más es mejor")
    }

    /// A finding in a few words.
    func name(_ finding: ArmResult.Finding) -> String {
        switch finding {
        case .unknown: self.say("too early to say", "aún no se sabe")
        case .undecided: self.say("may be chance", "puede ser azar")
        case .better: self.say("better", "mejor")
        case .worse: self.say("worse", "peor")
        }
    }

    /// A value with its unit, or "unknown".
    ///
    /// The value of a query has no metric.
    package func value(_ value: Double?, of metric: FlagMetric?) -> String {
        value.map { self.amount($0, metric?.unit ?? .plain) }
            ?? self.say("unknown", "valor desconocido")
    }

    /// An absolute difference with its sign, such as "+0.8 points".
    package func difference(_ value: Double, of metric: FlagMetric?) -> String {
        let unit = metric?.differenceUnit ?? .plain
        let (text, zero) = (self.amount(value, unit), self.amount(0, unit))
        return self.amount(abs(value), unit) == zero ? zero : (value > 0 ? "+" : "") + text
    }

    /// A relative difference with its sign, such as "+6.6 %".
    package func lift(_ fraction: Double) -> String {
        (fraction > 0 ? "+" : "") + self.percent(fraction)
    }

    /// A fraction with one decimal, such as "33.3 %".
    package func percent(_ fraction: Double) -> String {
        abs(fraction) < 0.001
            ? self.amount(fraction, .percent) : self.format(fraction * 100, 1) + " %"
    }

    /// A probability.
    ///
    /// It is never rounded to certainty.
    package func chance(_ probability: Double) -> String {
        if probability > 0.999 { return "> " + self.percent(0.999) }
        return probability < 0.001 ? "< " + self.percent(0.001) : self.percent(probability)
    }

    /// A whole number.
    package func count(_ count: some BinaryInteger) -> String { self.format(Double(count), 0) }

    /// The size and the length that an experiment needs.
    package func sentence(_ sizing: ExperimentSizing, of metric: FlagMetric) -> String {
        let from = self.value(sizing.baseline, of: metric)
        let to = self.value(sizing.baseline + sizing.effect, of: metric)
        let (units, power) = (self.units(sizing.units), self.percent(sizing.power))
        let size = self.say(
            "With \(units), a change from \(from) to \(to) is detected with a probability of \(power).",
            "Con \(units), un cambio de \(from) a \(to) se detecta con una probabilidad de \(power)."
        )
        guard sizing.units <= ExperimentLimits.unitsMax else {
            let limit = self.units(ExperimentLimits.unitsMax)
            return size
                + self.say(
                    " An experiment holds at most \(limit): plan for a larger effect, or use an event engine.",
                    " Un experimento admite hasta \(limit): planifica un efecto mayor o usa un motor de eventos."
                )
        }
        guard let days = sizing.days.map(self.days) else {
            return size
                + self.say(
                    " The length is unknown without the units per day.",
                    " Sin las unidades por día, se desconoce la duración."
                )
        }
        return size + self.say(" That takes \(days).", " Eso toma \(days).")
    }

    /// At least three significant digits, down to a millionth.
    func amount(_ value: Double, _ unit: MetricAmount.Unit) -> String {
        let number = unit == .percent || unit == .points ? value * 100 : value
        let digits = self.format(
            number,
            [1_000, 100, 1, 0.1, 0.01, 0.001].count { abs(number) < $0 }
        )
        return switch unit {
        case .plain: digits
        case .points:
            digits + self.say(" point", " punto") + (digits.drop { !$0.isNumber } == "1" ? "" : "s")
        case .percent, .milliseconds: "\(digits) \(unit.rawValue)"
        }
    }

    /// Such as "4,000 units", or "4,000 users".
    package func units(_ count: some BinaryInteger) -> String {
        self.count(count)
            + (count == 1 ? self.say(" unit", " unidad") : self.say(" units", " unidades"))
    }

    func days(_ count: some BinaryInteger) -> String {
        self.count(count) + self.say(" day", " día") + (count == 1 ? "" : "s")
    }

    func say(_ english: WordingText, _ spanish: WordingText) -> String {
        (self.language == .english ? english : spanish).text(with: self.terms)
    }
}
