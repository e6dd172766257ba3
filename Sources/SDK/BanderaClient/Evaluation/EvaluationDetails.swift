public import Flags

/// What a flag evaluated to and why, as in OpenFeature (specification, section 1.4).
public struct EvaluationDetails<FlagValue: Sendable>: Sendable {
    /// The flag's value, or the default that the caller gave when there is an `errorCode`.
    public let value: FlagValue
    /// The variation's name; `nil` when the default is returned.
    public let variant: String?
    /// Why this value.
    ///
    /// `CACHED` and `STALE` say that it may be out of date.
    public let reason: EvaluationReason
    /// Set exactly when `value` is the caller's default.
    public let errorCode: EvaluationErrorCode?
    /// The flag that was asked for.
    public let flagKey: FlagKey
    /// The revision that the answer is true of.
    public let revision: Revision
    /// What is known of the flag, such as who answers for it; empty for a client of one user.
    public internal(set) var flagMetadata = FlagMetadata()
    /// What the error code does not say.
    var trouble: EvaluationTrouble?

    /// The details of one evaluation.
    public init(
        value: FlagValue,
        variant: String?,
        reason: EvaluationReason,
        errorCode: EvaluationErrorCode?,
        flagKey: FlagKey,
        revision: Revision
    ) {
        self.value = value
        self.variant = variant
        self.reason = reason
        self.errorCode = errorCode
        self.flagKey = flagKey
        self.revision = revision
    }

    /// What went wrong, in words; `nil` without an `errorCode`.
    public var errorMessage: String? {
        switch (self.errorCode, self.trouble) {
        case (nil, _): nil
        case (_, .thrown(let message)?): message
        case (_, .unfit(let cause)?): "the value of flag '\(self.flagKey)' \(cause)"
        case (.flagNotFound?, _): "there is no flag '\(self.flagKey)', or it is archived"
        case (.typeMismatch?, _):
            "the value of flag '\(self.flagKey)' is no \(FlagValue.self)"
        case (.targetingKeyMissing?, _):
            "the context lacks the attribute that flag '\(self.flagKey)' needs for a percentage"
        case (.invalidContext?, _): "the cluster does not accept the client's context"
        case (.providerNotReady?, _): "the client has no flags yet"
        case (.general?, _): "the evaluation of flag '\(self.flagKey)' failed"
        }
    }
}

extension EvaluationDetails: Equatable where FlagValue: Equatable {
    /// Compares what was evaluated, not what is known of the flag.
    public static func == (lhs: Self, rhs: Self) -> Bool {
        lhs.value == rhs.value && lhs.variant == rhs.variant && lhs.reason == rhs.reason
            && lhs.errorCode == rhs.errorCode && lhs.flagKey == rhs.flagKey
            && lhs.revision == rhs.revision
    }
}

extension EvaluationDetails: CustomStringConvertible {
    /// The flag, its value and why.
    public var description: String {
        let why = self.errorMessage.map { ": \($0)" } ?? ""
        let variant = self.variant.map { " '\($0)'" } ?? ""
        return "\(self.flagKey) = \(self.value)\(variant) (\(self.reason.rawValue)\(why))"
    }
}

/// What an error code alone does not say.
///
/// Indirect: details without it are as quick to copy as if it did not exist.
indirect enum EvaluationTrouble: Hashable, Sendable {
    /// The flag's value is not of the type that was asked for, for this cause.
    case unfit(String)
    /// A hook threw this.
    case thrown(String)

    /// Says why `value` is no `FlagValue`.
    static func unfit<FlagValue>(_ value: Value, for type: FlagValue.Type) -> EvaluationTrouble {
        let json = value.json
        let shown = json.utf8.count > 100 ? "\(json.prefix(100))…" : json
        var cause = "is \(shown), which is no \(type)"
        if let type = type as? any Decodable.Type, value.kind == .object {
            do { _ = try ValueDecoder.decode(type, from: value) } catch {
                cause += (error as? DecodingError).map { ": \($0.words)" } ?? ""
            }
        }
        return .unfit(cause)
    }
}

extension DecodingError {
    /// Which member is wrong, and how.
    fileprivate var words: String {
        func words(_ path: [any CodingKey], _ what: String) -> String {
            path.map(\.stringValue).joined(separator: ".") + " " + what
        }
        return switch self {
        case .keyNotFound(let key, let context):
            words(context.codingPath.isEmpty ? [key] : context.codingPath, "is missing")
        case .typeMismatch(let type, let context): words(context.codingPath, "is no \(type)")
        case .valueNotFound(_, let context): words(context.codingPath, "is missing")
        case .dataCorrupted(let context): words(context.codingPath, context.debugDescription)
        @unknown default: ""
        }
    }
}

/// What is known of a flag beside its values, as in OpenFeature (specification, section 1.4.14).
public struct FlagMetadata: Sendable, CustomStringConvertible {
    private let flag: Flag?

    /// Nothing.
    public init() { self.flag = nil }

    /// What `flag` says about itself.
    package init(_ flag: Flag?) { self.flag = flag }

    /// `name`, `owner`, `tags` (with commas), `temporary_until` and the `revision` of its last change; only
    /// what there is.
    public var values: [String: Value] {
        guard let flag = self.flag else { return [:] }
        let texts = [
            "name": flag.name, "owner": flag.labels.owner,
            "tags": flag.labels.tags.joined(separator: ","),
            "temporary_until": flag.labels.temporaryUntil?.rfc3339 ?? "",
        ]
        var values = texts.filter { !$0.value.isEmpty }.mapValues { Value.string($0) }
        values["revision"] = .number(Double(flag.revision.rawValue))
        return values
    }

    /// The values.
    public var description: String {
        let words = self.values.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value)" }
        return "[\(words.joined(separator: ", "))]"
    }

    /// One of ``values``.
    public subscript(name: String) -> Value? { self.values[name] }
}

/// How far a client's ruleset can be trusted to be the cluster's.
public enum Freshness: Hashable, Sendable {
    /// A watch is connected, or was until a moment ago.
    case live
    /// The ruleset came from the last-known-good file; no node was reached yet.
    case cached
    /// No node was reached for longer than the configured age.
    case stale

    /// The reason to report in place of `reason`, which says how a value was chosen from rules
    /// that may be old.
    ///
    /// An error stays an error.
    package func reason(_ reason: EvaluationReason) -> EvaluationReason {
        switch self {
        case .live: reason
        case .cached: reason == .error ? reason : .cached
        case .stale: reason == .error ? reason : .stale
        }
    }
}
