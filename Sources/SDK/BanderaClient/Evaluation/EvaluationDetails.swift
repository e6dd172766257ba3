public import Flags

/// The result of a flag evaluation, as in OpenFeature (specification, section 1.4).
public struct EvaluationDetails<FlagValue: Sendable>: Sendable {
    /// The flag's value, or the caller's default value if `errorCode` is set.
    public let value: FlagValue
    /// The name of the variation, or `nil` if the default value was returned.
    public let variant: String?
    /// The reason for the value.
    ///
    /// `CACHED` and `STALE` mean that the value may be out of date.
    public let reason: EvaluationReason
    /// The error code, which is set if and only if the evaluation fell back to the default value.
    public let errorCode: EvaluationErrorCode?
    /// The key of the evaluated flag.
    public let flagKey: FlagKey
    /// The revision at which the flag was evaluated.
    public let revision: Revision
    /// The flag's metadata, such as its owner.
    ///
    /// The metadata is empty in a single-user client.
    public internal(set) var flagMetadata = FlagMetadata()
    /// What the error code does not say.
    var trouble: EvaluationTrouble?

    /// Creates the details of an evaluation.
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

    /// A human-readable error message, or `nil` if `errorCode` is `nil`.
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
    /// Compares the results and ignores the flag metadata and the error message.
    public static func == (lhs: Self, rhs: Self) -> Bool {
        lhs.value == rhs.value && lhs.variant == rhs.variant && lhs.reason == rhs.reason
            && lhs.errorCode == rhs.errorCode && lhs.flagKey == rhs.flagKey
            && lhs.revision == rhs.revision
    }
}

extension EvaluationDetails: CustomStringConvertible {
    /// The flag's key, value, variation and reason, and any error message.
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

/// The metadata of a flag, as in OpenFeature (specification, section 1.4.14).
public struct FlagMetadata: Sendable, CustomStringConvertible {
    private let flag: Flag?

    /// Creates empty metadata.
    public init() { self.flag = nil }

    /// What `flag` says about itself.
    package init(_ flag: Flag?) { self.flag = flag }

    /// The metadata entries by name.
    ///
    /// The names are `name`, `owner`, `tags` (comma-separated), `temporary_until` and `revision`
    /// (of the flag's last change). Empty entries are omitted.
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

    /// The entries, sorted by name.
    public var description: String {
        let words = self.values.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value)" }
        return "[\(words.joined(separator: ", "))]"
    }

    /// Returns the entry of ``values`` with the given name.
    public subscript(name: String) -> Value? { self.values[name] }
}

/// The state of a client's ruleset relative to the cluster.
public enum Freshness: Hashable, Sendable {
    /// The client is connected, or was disconnected less than ``ClientTiming/staleAfter`` ago.
    case live
    /// The ruleset comes from a cache, such as the last-known-good file, and no node has confirmed
    /// it yet.
    case cached
    /// The ruleset may be out of date.
    ///
    /// The client has been disconnected for longer than ``ClientTiming/staleAfter``, has shut down,
    /// or is waiting for the values of a new context.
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
