internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Service

/// Writes what one flag evaluated to.
struct SinglePacker: AnswerPacker {
    let key: String

    func pack(_ message: some WireMessage) -> PackedAnswer {
        guard let response = message as? EvaluateResponse else {
            preconditionFailure("an evaluation was answered with \(type(of: message))")
        }
        var json = JSONWriter(reservingBytes: 192)
        json.write(
            response.evaluation,
            of: self.key,
            isFractional: response.isFractional,
            origin: (response.revision, response.isStale)
        )
        var packed = PackedAnswer(body: json.bytes)
        switch response.evaluation.errorCode {
        case nil: break
        case .flagNotFound: packed.code = .notFound
        default: packed.code = .invalidArgument
        }
        return packed
    }
}

/// Writes what all flags evaluated to.
struct BulkPacker: AnswerPacker {
    private static let events = "/\(OFREPRouter.events.joined(separator: "/"))/"

    /// For a stream that tells of changes; `nil` offers none.
    var ticket: SealedTicket?
    /// What the path of that stream starts with.
    var prefix = ""

    func pack(_ message: some WireMessage) -> PackedAnswer {
        guard let response = message as? EvaluateAllResponse else {
            preconditionFailure("evaluations were answered with \(type(of: message))")
        }
        var json = JSONWriter(reservingBytes: response.values.count * 96 + 512)
        json.beginObject()
        json.plainName("flags")
        json.beginArray()
        for one in response.values {
            json.write(
                one.evaluation,
                of: one.flag.rawValue,
                isFractional: one.isFractional,
                origin: nil
            )
        }
        json.endArray()
        // After a 304 a client keeps its stream, so the tag also covers whom that stream is for.
        var tag = EntityTag.checksum(of: json.bytes, with: self.ticket?.contents ?? [])
        // It keeps its metadata, too.
        if response.isStale { tag += "-stale" }
        if let ticket { json.eventStream(self.prefix + Self.events + ticket.text) }
        json.metadata(response.revision, isStale: response.isStale)
        json.endObject()
        var packed = PackedAnswer(body: json.bytes)
        packed.tag = tag
        return packed
    }
}

extension JSONWriter {
    /// Writes where a client is told of changes: at the address that it has for the protocol.
    fileprivate mutating func eventStream(_ path: String) {
        self.plainName("eventStreams")
        self.beginArray()
        self.beginObject()
        self.member("type", "sse")
        self.plainName("endpoint")
        self.beginObject()
        self.member("requestUri", path)
        self.endObject()
        self.member("inactivityDelaySec", UInt32(120))
        self.endObject()
        self.endArray()
    }

    /// Writes which state an answer comes from.
    fileprivate mutating func metadata(_ revision: Revision, isStale: Bool) {
        self.plainName("metadata")
        self.beginObject()
        self.member("revision", revision.rawValue)
        if isStale { self.member("stale", true) }
        self.endObject()
    }

    /// Writes an evaluation as OFREP has it; `origin` is `nil` for one of many.
    fileprivate mutating func write(
        _ evaluation: Evaluation,
        of key: String,
        isFractional: Bool,
        origin: (revision: Revision, isStale: Bool)?
    ) {
        self.beginObject()
        self.member("key", key)
        if let error = evaluation.errorCode {
            let code = OFREPErrorCode(error)
            self.member("errorCode", code.rawValue)
            self.member("errorDetails", code.details(of: key))
        } else {
            if let value = evaluation.value {
                self.plainName("value")
                self.value(value, isFractional: isFractional)
            }
            self.member("reason", evaluation.reason.inOFREP)
            self.member("variant", evaluation.variation ?? "")
        }
        if let origin, origin.isStale || evaluation.errorCode == nil {
            self.metadata(origin.revision, isStale: origin.isStale)
        }
        self.endObject()
    }
}

extension OFREPErrorCode {
    fileprivate func details(of key: String) -> String {
        switch self {
        case .flagNotFound: "there is no flag \(key)"
        case .targetingKeyMissing:
            "the context has no targetingKey, or not the attribute that the flag \(key) goes by"
        default: "the flag \(key) cannot be evaluated for this context"
        }
    }
}

extension EvaluationReason {
    /// Those that the protocol does not have are unknown there.
    fileprivate var inOFREP: String {
        switch self {
        case .static, .targetingMatch, .split, .disabled: self.rawValue
        case .default, .prerequisiteFailed, .cached, .stale, .error: "UNKNOWN"
        }
    }
}
