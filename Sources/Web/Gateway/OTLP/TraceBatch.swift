internal import BanderaCompression
internal import BanderaUsage
package import BanderaWire
internal import Flags

/// The spans of an `ExportTraceServiceRequest`, with the facts that guardrails need.
package struct TraceBatch: Sendable {
    struct SpanID: Hashable, Sendable {
        let trace: UInt128
        let span: UInt128
    }

    /// A `feature_flag.evaluation` event.
    struct Evaluation: Hashable, Sendable {
        let flag: String
        let variant: String
        /// The attributes of its span, and its own.
        let context: EvaluationContext
        /// Whether a Bandera SDK or a node has evaluated the flag, and so counts the exposure itself.
        let isReported: Bool
        let time: Timestamp
    }

    struct Span: Sendable {
        let id: SpanID
        /// `nil` for the span of a request: the first one in its process.
        let parent: SpanID?
        /// The attributes of its resource, and its own.
        let context: EvaluationContext
        let end: Timestamp
        /// `nil` if the times are missing or impossible.
        let microseconds: Int64?
        let isFailed: Bool
        let evaluations: [Evaluation]
    }

    private static let contextPrefix = "bandera.context."
    private static let eventNames = ["feature_flag.evaluation", "feature_flag"]
    /// How the names of Bandera's providers and of those for OFREP begin.
    private static let countingProviders = [
        "bandera", "ofrep", "openfeature remote evaluation protocol",
    ]
    /// `SPAN_KIND_SERVER` and `SPAN_KIND_CONSUMER`.
    private static let requestKinds: [UInt64] = [2, 5]
    /// `SPAN_FLAGS_CONTEXT_IS_REMOTE_MASK`.
    private static let remoteParent: UInt64 = 0x200
    /// `STATUS_CODE_ERROR`.
    private static let errorCode: UInt64 = 2

    private(set) var spans: [Span] = []
    /// A hash of the IDs of all spans, which an exporter's retry has too.
    private(set) var id: UInt64 = 0
    private var evaluationCount = 0

    /// Reads the body of a request, which may be compressed.
    package init(_ body: [UInt8], as encoding: OTLPEncoding) throws(Status) {
        try Self.message(body, encoding).each((1, "resourceSpans")) { group throws(Status) in
            var context = EvaluationContext(targetingKey: "")
            try group.each((1, "resource")) { resource throws(Status) in
                context = try Attributes(of: resource, field: 1).context
            }
            try group.each((2, "scopeSpans")) { scope throws(Status) in
                try scope.each((2, "spans")) { span throws(Status) in
                    try self.add(span, of: context)
                }
            }
        }
    }

    private static func message(
        _ body: [UInt8],
        _ encoding: OTLPEncoding
    ) throws(Status) -> OTLPMessage {
        var body = body
        do throws(Gzip.Failure) {
            if Gzip.marks(body) {
                body = try Gzip.decompress(body, bytesMax: OTLPLimits.batchBytesMax)
            }
        } catch {
            throw error == .tooLarge
                ? Self.tooMany(OTLPLimits.batchBytesMax, "bytes") : .badTraces("invalid gzip")
        }
        guard encoding == .json, !body.isEmpty else { return .protobuf(body[...]) }
        let document: Value
        do throws(FlagsError) {
            let bounds = JSONReader.Bounds(valuesMax: OTLPLimits.jsonValuesMax)
            document = try JSONReader.context(body, within: bounds)
        } catch {
            throw .badTraces(error.message)
        }
        guard case .object = document else { throw .badTraces("the body must be a JSON object") }
        return .json(document)
    }

    private static func tooMany(_ limit: Int, _ name: String) -> Status {
        Status(
            code: .resourceExhausted,
            message: "the batch has more than \(limit) \(name): export smaller batches",
            detail: ErrorDetail(reason: .bodyTooLarge)
        )
    }

    private mutating func add(_ span: OTLPMessage, of resource: EvaluationContext) throws(Status) {
        guard self.spans.count < OTLPLimits.spansMax else {
            throw Self.tooMany(OTLPLimits.spansMax, "spans")
        }
        let id = SpanID(trace: try span.id((1, "traceId")), span: try span.id((2, "spanId")))
        let parent = try span.id((4, "parentSpanId"))
        let kind = try span.whole((6, "kind")) ?? 0
        let flags = try span.whole((16, "flags")) ?? 0
        let isRequest =
            parent == 0 || Self.requestKinds.contains(kind) || flags & Self.remoteParent != 0
        let start = try span.whole((7, "startTimeUnixNano")) ?? 0
        let end = try span.whole((8, "endTimeUnixNano")) ?? 0
        var isFailed = false
        try span.each((15, "status")) { status throws(Status) in
            isFailed = try status.whole((3, "code")) == Self.errorCode
        }
        let context = try Attributes(of: span, field: 9).context
        var evaluations: [Evaluation] = []
        try span.each((11, "events")) { event throws(Status) in
            guard let evaluation = try Self.evaluation(event, in: context) else { return }
            evaluations.append(evaluation)
        }
        self.evaluationCount += evaluations.count
        guard self.evaluationCount <= OTLPLimits.evaluationsMax else {
            throw Self.tooMany(OTLPLimits.evaluationsMax, "evaluations")
        }
        let microseconds = start == 0 || end < start ? UInt64.max : (end - start) / 1_000
        self.id = HyperLogLog.hash("\(id.trace) \(id.span)", seed: self.id)
        self.spans.append(
            Span(
                id: id,
                parent: isRequest ? nil : SpanID(trace: id.trace, span: parent),
                context: resource.merging(context),
                end: Timestamp(nanoseconds: end),
                microseconds: microseconds <= GatewayLimits.latencyMicrosecondsMax
                    ? Int64(microseconds) : nil,
                isFailed: isFailed,
                evaluations: evaluations
            )
        )
    }

    /// `nil` for other events, and if the application has used its default value because of an error.
    private static func evaluation(
        _ event: OTLPMessage,
        in context: EvaluationContext
    ) throws(Status) -> Evaluation? {
        guard Self.eventNames.contains(try event.text((2, "name")) ?? "") else { return nil }
        let attributes = try Attributes(of: event, field: 3)
        guard let flag = attributes.first("feature_flag.key"), attributes.first("error.type") == nil
        else { return nil }
        let provider =
            attributes.first("feature_flag.provider.name", "feature_flag.provider_name")?
            .lowercased() ?? ""
        return Evaluation(
            flag: flag,
            variant: attributes.first("feature_flag.result.variant", "feature_flag.variant") ?? "",
            context: context.merging(attributes.context),
            isReported: Self.countingProviders.contains { provider.hasPrefix($0) },
            time: Timestamp(nanoseconds: try event.whole((1, "timeUnixNano")) ?? 0)
        )
    }

    /// The scalar attributes of an event, a span or a resource.
    private struct Attributes {
        private var values: [String: Value] = [:]
        private var contextFields: [Value.Field] = []

        init(of message: OTLPMessage, field: UInt64) throws(Status) {
            try message.each((field, "attributes")) { pair throws(Status) in
                guard let key = try pair.text((1, "key")) else { return }
                try pair.each((2, "value")) { any throws(Status) in
                    guard let value = try Self.scalar(any) else { return }
                    self.values[key] = value
                    let name = key.dropFirst(TraceBatch.contextPrefix.count)
                    guard key.hasPrefix(TraceBatch.contextPrefix), !name.isEmpty,
                        self.contextFields.count < OTLPLimits.attributesMax
                    else { return }
                    self.contextFields.append(Value.Field(name: String(name), value: value))
                }
            }
        }

        var context: EvaluationContext {
            EvaluationContext(
                targetingKey: self.first("feature_flag.context.id", "user.id", "enduser.id") ?? "",
                attributes: self.contextFields
            )
        }

        /// The text of the first attribute that is not empty.
        func first(_ keys: String...) -> String? {
            keys.compactMap { self.values[$0]?.description }.first { !$0.isEmpty }
        }

        private static func scalar(_ any: OTLPMessage) throws(Status) -> Value? {
            if let text = try any.text((1, "stringValue")) { return .string(text) }
            if let bits = try any.whole((2, "boolValue")) { return .bool(bits != 0) }
            if let bits = try any.whole((3, "intValue")) {
                // As in JSON contexts, a 64-bit ID keeps its digits.
                let whole = Int64(bitPattern: bits)
                return whole.magnitude < 1 << 53 ? .number(Double(whole)) : .string("\(whole)")
            }
            guard let number = try any.double((4, "doubleValue")), number.isFinite else {
                return nil
            }
            return .number(number)
        }
    }
}

extension Timestamp {
    fileprivate init(nanoseconds: UInt64) {
        self.init(milliseconds: Int64(nanoseconds / 1_000_000))
    }
}
