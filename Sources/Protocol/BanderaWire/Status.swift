package import BanderaValues

/// How a call ended: gRPC's 17 codes, with gRPC's numbers.
package enum StatusCode: UInt32, Hashable, Sendable, CaseIterable {
    case ok = 0
    case cancelled = 1
    case unknown = 2
    case invalidArgument = 3
    case deadlineExceeded = 4
    case notFound = 5
    case alreadyExists = 6
    case permissionDenied = 7
    case resourceExhausted = 8
    case failedPrecondition = 9
    case aborted = 10
    case outOfRange = 11
    case unimplemented = 12
    case `internal` = 13
    case unavailable = 14
    case dataLoss = 15
    case unauthenticated = 16
}

/// The details of an error that programs act on.
package struct ErrorDetail: Hashable, Sendable {
    package var reason: ErrorReason
    /// When to try again at the earliest; 0 means that nothing is said.
    package var retryAfterMilliseconds: UInt32
    /// The id of the node that is believed to lead, 0 when unknown.
    package var leaderID: UInt64
    /// Where that node takes clients, empty when unknown.
    package var leaderAddress: String
    /// At most ``WireLimits/metadataFieldsMax``.
    package var metadata: [MetadataField]

    package init(
        reason: ErrorReason,
        retryAfterMilliseconds: UInt32 = 0,
        leaderID: UInt64 = 0,
        leaderAddress: String = "",
        metadata: [MetadataField] = []
    ) {
        self.reason = reason
        self.retryAfterMilliseconds = retryAfterMilliseconds
        self.leaderID = leaderID
        self.leaderAddress = leaderAddress
        self.metadata = metadata
    }
}

/// The result of a call that is not a value: what every failed call throws.
package struct Status: Error, Hashable, Sendable, CustomStringConvertible {
    /// What kind of result it is.
    package var code: StatusCode
    /// For people, in English.
    package let message: String
    /// The source of the message, which is not sent: a status that was received has none.
    private var source: Phrase?
    /// For programs.
    package var detail: ErrorDetail?

    package init(code: StatusCode, message: String = "", detail: ErrorDetail? = nil) {
        self.code = code
        self.message = message
        self.detail = detail
    }

    /// Creates a status that this process can word in any language.
    package init(code: StatusCode, message: Phrase, detail: ErrorDetail? = nil) {
        self.init(code: code, message: message.english, detail: detail)
        self.source = message
    }

    /// The message, with its translation if it has one.
    package var phrase: Phrase { self.source ?? .untranslated(self.message) }

    /// Success, with nothing to say.
    package static let ok = Status(code: .ok)

    package var description: String {
        self.message.isEmpty ? "\(self.code)" : "\(self.code): \(self.message)"
    }

    /// The status to answer with when a caller's bytes were refused.
    package init(refusing error: WireError) {
        let code: StatusCode = error.code == .tooLarge ? .resourceExhausted : .invalidArgument
        self.init(code: code, message: error.message)
    }

    /// Compares the fields that are sent.
    package static func == (lhs: Status, rhs: Status) -> Bool {
        lhs.code == rhs.code && lhs.message == rhs.message && lhs.detail == rhs.detail
    }

    /// Hashes the code and the message.
    package func hash(into hasher: inout Hasher) {
        hasher.combine(self.code)
        hasher.combine(self.message)
    }
}
