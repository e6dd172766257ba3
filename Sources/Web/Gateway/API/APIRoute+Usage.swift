internal import BanderaClientProtocol
internal import BanderaUsage
internal import Flags

extension APIRoute {
    /// The usage of one user, as a web page reports it.
    static let reportUsage = APIRoute(
        .post,
        [.word("environments"), .pair("environment"), .word("usage")],
        body: .members,
        names: UsageReport.headNames + ["context", "signature", "flags", "events"]
    ) { reader throws(FlagsError) in try .report(reader, UsageReport.init(ofUser:)) }
}

extension APICall {
    /// Reads a report; an error names the unit, row and event that it is about.
    static func report(
        _ reader: DocumentReader,
        _ read: (DocumentReader) throws(FlagsError) -> UsageReport
    ) throws(FlagsError) -> APICall {
        do {
            return .read(try read(reader), MethodCall.reportUsage)
        } catch {
            let places = error.member.split(separator: "/")
                .filter { $0.hasSuffix("]") && !error.message.hasPrefix($0) }
            let message = places.map { "\($0): " }.joined() + error.message
            throw FlagsError(error.code, message, member: error.member)
        }
    }
}

extension DocumentReader {
    /// The time of events; `nil` when it is missing.
    func eventTime(_ name: String) throws(FlagsError) -> Timestamp? {
        do {
            return try self.momentIfAny(name)
        } catch {
            guard case .number = self.value(name) else { throw error }
            try self.refuse(
                name,
                "write a time as whole milliseconds since 1970, not seconds, or as a text such as "
                    + "2026-01-31T09:30:00Z"
            )
        }
    }

    /// Throws an error about a member.
    func refuse(_ name: String, _ problem: String) throws(FlagsError) -> Never {
        try self.within(name) { () throws(FlagsError) -> Never in
            throw FlagsError(.invalidDocument, problem)
        }
    }
}

extension UsageReport {
    /// The members that all reports have.
    static let headNames = ["environment", "id", "start", "wait_for_commit"]

    /// Reads the members that all reports have.
    init(head reader: DocumentReader) throws(FlagsError) {
        // A page that closes sends reports concurrently, so each one counts as a client of its own.
        self.init(
            environment: try reader.environment("environment"),
            start: try reader.eventTime("start") ?? Timestamp(milliseconds: 0),
            client: try Self.id(in: reader),
            number: 1
        )
        self.countsUnits = true
        self.waitsForCommit = try reader.bool("wait_for_commit", default: false)
    }

    /// A number, or the hash of a text such as a UUID; 0 if there is none.
    private static func id(in reader: DocumentReader) throws(FlagsError) -> UInt64 {
        guard case .string(let text) = reader.value("id"), !text.isEmpty, UInt64(text) == nil else {
            return try reader.whole("id", default: 0)
        }
        try checkLimit(text.utf8.count, GatewayLimits.reportIDBytesMax, of: "bytes of id")
        return HyperLogLog.hash(text) | 1
    }

    fileprivate init(ofUser reader: DocumentReader) throws(FlagsError) {
        try self.init(head: reader)
        let context = try reader.itemIfAny("context") ?? EvaluationContext(targetingKey: "")
        var user = UnitActivity(
            context: context,
            signature: try reader.text("signature", default: ""),
            start: self.start,
            events: try UnitEvent.outcomes(in: reader)
        )
        try checkLimit(try reader.values("flags").count, GatewayLimits.usageRowsMax, of: "flags")
        for row in try reader.parts("flags", ["key", "variant", "counts"]) {
            let counts = try UsageCounts(in: row)
            let (key, variant) = (try row.text("key"), try row.text("variant", default: ""))
            user.counts += counts.eventTotals.map {
                UnitEvent($0.name, $0.total, flag: key, variant: variant)
            }
        }
        self.units = [user]
    }
}

extension UsageCounts {
    /// Reads the member `counts`.
    fileprivate init(in row: DocumentReader) throws(FlagsError) {
        for field in try row.members("counts") {
            switch field.value {
            case .null: continue
            case .number(let number) where UInt64(exactly: number) != nil: continue
            case .string(let text) where UInt64(text) != nil: continue
            default: try row.refuse("counts", "\(field.name) must be a whole number, 0 or more")
            }
        }
        let counts: UsageCounts = try row.item("counts")
        if counts.latencies == 0, counts.latencyMicroseconds > 0 {
            try row.refuse("counts", "the sum latency_microseconds needs its count, latencies")
        }
        if counts.feedbacks == 0, counts.feedbackThousandths > 0 {
            try row.refuse("counts", "the sum feedback_thousandths needs its count, feedbacks")
        }
        try row.within("counts") { () throws(FlagsError) in try counts.checkLimits() }
        self = counts
    }

    /// Rejects counts that one user cannot produce, and sums that do not fit their counts.
    private func checkLimits() throws(FlagsError) {
        let counts = [
            ("evaluations", self.evaluations), ("views", self.views), ("clicks", self.clicks),
            ("errors", self.errors), ("conversions", self.conversions),
            ("latencies", self.latencies), ("feedbacks", self.feedbacks),
        ]
        for (name, count) in counts { try checkLimit(count, GatewayLimits.usageCountMax, of: name) }
        try checkLimit(
            self.latencyMicroseconds,
            self.latencies * GatewayLimits.latencyMicrosecondsMax,
            of: "latency_microseconds"
        )
        try checkLimit(self.feedbackThousandths, self.feedbacks * 5_000, of: "feedback_thousandths")
    }
}

/// Rejects a report that has too much of something.
func checkLimit<Count: BinaryInteger>(
    _ count: Count,
    _ limit: Count,
    of name: String
) throws(FlagsError) {
    guard count > limit else { return }
    throw FlagsError(
        .limitExceeded,
        "the report has \(count) \(name); the limit is \(limit)",
        member: name
    )
}
