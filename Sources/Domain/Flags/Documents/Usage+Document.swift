extension UsageCounts: Documented {
    private static let names = [
        "evaluations", "views", "clicks", "errors", "conversions", "latencies",
        "latency_microseconds", "feedbacks", "feedback_thousandths",
    ]

    /// A JSON object with the non-zero counts.
    public var document: Value {
        .document([
            "evaluations": .wholeIfAny(self.evaluations),
            "views": .wholeIfAny(self.views),
            "clicks": .wholeIfAny(self.clicks),
            "errors": .wholeIfAny(self.errors),
            "conversions": .wholeIfAny(self.conversions),
            "latencies": .wholeIfAny(self.latencies),
            "latency_microseconds": .wholeIfAny(self.latencyMicroseconds),
            "feedbacks": .wholeIfAny(self.feedbacks),
            "feedback_thousandths": .wholeIfAny(self.feedbackThousandths),
        ])
    }

    /// Creates an instance from its JSON document.
    public init(document: Value) throws(FlagsError) {
        let reader = try DocumentReader(document, "counts", Self.names)
        self.init()
        self.evaluations = try reader.whole("evaluations", default: 0)
        self.views = try reader.whole("views", default: 0)
        self.clicks = try reader.whole("clicks", default: 0)
        self.errors = try reader.whole("errors", default: 0)
        self.conversions = try reader.whole("conversions", default: 0)
        self.latencies = try reader.whole("latencies", default: 0)
        self.latencyMicroseconds = try reader.whole("latency_microseconds", default: 0)
        self.feedbacks = try reader.whole("feedbacks", default: 0)
        self.feedbackThousandths = try reader.whole("feedback_thousandths", default: 0)
    }
}
