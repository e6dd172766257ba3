package import Flags

extension Guardrail {
    private static let predictionWord = "pause_on_prediction"
    private static let companyWord = "off_for_company"

    /// Reads and validates a text such as `error_rate max=2% pause`, `latency margin=10%` or `promql(…) max=5`.
    package init(text: String) throws(FlagsError) {
        var form = try TextForm(text)
        let actions = Action.allCases.map(\.rawValue)
        self.init(action: form.take(oneOf: actions).flatMap(Action.init) ?? .rollback)
        var options = actions.joined(separator: "|") + ", max="
        if let call = TextForm.call(form.subject), call.name == "promql" {
            self.query = call.argument
            if let maximum = form.take(valueOf: "max") {
                let amount = try MetricAmount(text: maximum)
                guard amount.unit == .plain else {
                    throw FlagsError(
                        .invalidPlan,
                        "the maximum of a query is a number without a unit"
                    )
                }
                self.threshold = amount.number
            }
        } else {
            try self.takeMetric(from: &form)
            options +=
                ", min=, margin=, \(Self.predictionWord), \(Self.companyWord), \(FlagMetric.options)"
        }
        self.pauseOnPrediction = form.take(oneOf: [Self.predictionWord]) != nil
        self.offForCompany = form.take(oneOf: [Self.companyWord]) != nil
        try form.finish(options: options)
        try self.validate()
    }

    /// What `init(text:)` reads.
    package var text: String {
        var words = [self.metric?.guardrailText ?? "promql(\(self.query))"]
        if let threshold = self.threshold {
            let name = self.metric?.lowerIsBetter == false ? "min=" : "max="
            words.append(name + MetricAmount(threshold, self.metric?.unit ?? .plain).text)
        }
        if let margin = self.margin {
            let unit = self.relative ? .percent : self.metric?.differenceUnit ?? .plain
            words.append("margin=" + MetricAmount(margin, unit).text)
        }
        if self.action != .rollback { words.append(self.action.rawValue) }
        if self.pauseOnPrediction { words.append(Self.predictionWord) }
        if self.offForCompany { words.append(Self.companyWord) }
        return words.joined(separator: " ")
    }

    private mutating func takeMetric(from form: inout TextForm) throws(FlagsError) {
        let original = form
        let (maximum, minimum) = (form.take(valueOf: "max"), form.take(valueOf: "min"))
        let metric = try FlagMetric(&form, hasMaximum: maximum != nil)
        self.metric = metric
        guard (metric.lowerIsBetter ? minimum : maximum) == nil else {
            throw FlagsError(
                .invalidPlan,
                "use max= if lower is better, and min= if higher is better; the word lower or higher sets the direction"
            )
        }
        if let limit = maximum ?? minimum {
            self.threshold = try MetricAmount(text: limit).value(of: metric)
        } else {
            try metric.requireDirection(in: original)
        }
        if let margin = form.take(valueOf: "margin") {
            let change = try MetricAmount(text: margin).change(of: metric)
            (self.margin, self.relative) = (change.size, change.isRelative)
        }
    }
}
