package import Flags

extension FlagMetric {
    static let options = "lower|higher, cap=, covariate="
    private static let directions = ["lower", "higher"]
    private static let named: [String: FlagMetric] = [
        "error_rate": .errorRate, "latency": .latency, "feedback": .feedback,
    ]

    /// Reads and validates a text such as `conversion`, `sum(order_value) cap=500` or `p95(latency)`.
    package init(text: String) throws(FlagsError) {
        var form = try TextForm(text)
        try self.init(&form)
        try form.finish(options: Self.options)
        try self.validate()
    }

    /// Reads the metric of a guardrail: for a custom event, the text must state the direction.
    package init(guardrailText text: String) throws(FlagsError) {
        try self.init(text: text)
        try self.requireDirection(in: TextForm(text))
    }

    /// What `init(guardrailText:)` reads.
    package var guardrailText: String {
        self.text + (self.isCustom && !self.lowerIsBetter ? " higher" : "")
    }

    /// A guardrail with a guessed direction could pass however bad the metric gets.
    func requireDirection(in form: TextForm) throws(FlagsError) {
        var form = form
        guard self.isCustom, form.take(oneOf: Self.directions) == nil else { return }
        throw FlagsError(.invalidPlan, .guardrailWithoutDirection)
    }

    /// Takes the options of a metric from `form`.
    ///
    /// `hasMaximum` implies the direction of the application's own events.
    init(_ form: inout TextForm, hasMaximum: Bool = false) throws(FlagsError) {
        if form.subject.first == "@" {
            let isLower = form.take(oneOf: ["lower"]) != nil
            self.init(event: form.subject, lowerIsBetter: isLower || hasMaximum)
            return
        }
        if let call = TextForm.call(form.subject), let level = Self.level(call.name) {
            try self.init(subject: call.argument, default: .mean)
            self.quantile = level
        } else {
            // A misspelled `error_rate` must not become an event for which higher is better.
            let isKnown =
                Self.named[form.subject] != nil || BuiltInEvent(rawValue: form.subject) != nil
            try self.init(subject: form.subject, default: isKnown ? .share : nil)
        }
        self.lowerIsBetter =
            form.take(oneOf: Self.directions).map { $0 == "lower" }
            ?? (self.isUsuallyHarmful || hasMaximum && self.isCustom)
        self.covariate = form.take(valueOf: "covariate") ?? ""
        // A number may follow a percentile.
        while self.cap == nil, let cap = form.take(valueOf: "cap") {
            if self.capQuantile == nil, let level = Self.level(cap) {
                self.capQuantile = level
            } else {
                self.cap = try MetricAmount(text: cap).value(
                    of: FlagMetric(event: self.event, aggregation: .sum)
                )
            }
        }
    }

    private init(subject: String, default aggregation: Aggregation?) throws(FlagsError) {
        let call = TextForm.call(subject)
        let events = (call?.argument ?? subject).split(
            separator: "/",
            omittingEmptySubsequences: false
        ).map(\.trimmed)
        guard let aggregation = call.map({ Aggregation(rawValue: $0.name) }) ?? aggregation,
            events.count == (aggregation == .rate ? 2 : 1),
            events.allSatisfy({ !$0.isEmpty && !$0.contains(where: "()=<>".contains) })
        else {
            let forms =
                "conversion, error_rate, latency, feedback, share(x), count(x), sum(x), mean(x), rate(x/y), p95(x), @saved"
            throw FlagsError(
                .invalidPlan,
                "\"\(subject)\" is not a metric; the forms are: \(forms)"
            )
        }
        self =
            Self.named[subject]
            ?? FlagMetric(
                event: events[0],
                aggregation: aggregation,
                per: events.dropFirst().first ?? ""
            )
    }

    /// What `init(text:)` reads.
    package var text: String {
        var words = [self.subject]
        if self.lowerIsBetter != self.isUsuallyHarmful {
            words.append(self.lowerIsBetter ? "lower" : "higher")
        }
        if let level = self.capQuantile { words.append("cap=" + Self.percentile(level)) }
        if let cap = self.cap { words.append("cap=" + MetricAmount(cap).text) }
        if !self.covariate.isEmpty { words.append("covariate=" + self.covariate) }
        return words.joined(separator: " ")
    }

    /// The text without options.
    var subject: String {
        let name = Self.named.first {
            ($0.value.event, $0.value.aggregation, $0.value.per) == (
                self.event, self.aggregation, self.per
            )
        }?.key
        let isDefault =
            self.aggregation == (self.quantile == nil ? .share : .mean)
            && Self.named[self.event] == nil
            && (self.quantile != nil || !self.isCustom)
        let events = self.per.isEmpty ? self.event : "\(self.event)/\(self.per)"
        let inner = name ?? (isDefault ? self.event : "\(self.aggregation.rawValue)(\(events))")
        return self.quantile.map { "\(Self.percentile($0))(\(inner))" } ?? inner
    }

    /// `p95` for 0.95.
    static func percentile(_ level: Double) -> String {
        "p" + MetricAmount(level, .percent).text.dropLast()
    }

    private static func level(_ percentile: String) -> Double? {
        percentile.first == "p" ? try? MetricAmount(text: percentile.dropFirst() + "%").number : nil
    }

    private var isCustom: Bool {
        BuiltInEvent(rawValue: self.event) == nil && self.savedName == nil
    }

    private var isUsuallyHarmful: Bool {
        [.error, .latency].contains(BuiltInEvent(rawValue: self.event))
    }
}
