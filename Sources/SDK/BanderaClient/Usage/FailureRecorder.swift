internal import BanderaSDKProtocol
internal import Flags
internal import Logging
internal import Synchronization

/// Counts the evaluations that returned the caller's default, and logs each flag and cause once.
final class FailureRecorder: Sendable {
    private struct Key: Hashable {
        var flag: String
        let code: EvaluationErrorCode
    }

    private let logger: Logger
    private let state = Mutex((counts: [Key: UInt64](), logged: Set<Key>()))

    init(logger: Logger) { self.logger = logger }

    @inline(never)
    func record(_ code: EvaluationErrorCode, of flag: FlagKey) {
        let key = Key(flag: flag.rawValue.line(bytesMax: ClientLimits.nameBytesMax), code: code)
        let isNews = self.state.withLock { state in
            let hasRoom = state.counts.count < ClientLimits.failuresMax || state.counts[key] != nil
            state.counts[hasRoom ? key : Key(flag: UsageRow.others, code: code), default: 0] &+= 1
            return code.cure != nil && state.logged.count < ClientLimits.failuresMax
                && state.logged.insert(key).inserted
        }
        guard isNews, let cure = code.cure else { return }
        self.logger.warning(
            "feature flags: an evaluation returned its default",
            metadata: ["flag": "\(key.flag)", "error": "\(code.rawValue)", "next": "\(cure)"]
        )
    }

    /// Takes the counts since the last call.
    func drain() -> [FailedEvaluations] {
        self.state.withLock { exchange(&$0.counts, with: [:]) }.map {
            FailedEvaluations(flag: $0.flag, code: $0.code.rawValue, count: $1)
        }
    }
}

extension EvaluationErrorCode {
    /// `nil` for causes that the client logs as events.
    fileprivate var cure: String? {
        switch self {
        case .flagNotFound: "check the key, the environment, and whether the flag is archived"
        case .typeMismatch: "read the flag with the type of its values"
        case .targetingKeyMissing: "set the targeting key, or the attribute that the flag splits by"
        case .invalidContext, .providerNotReady, .general: nil
        }
    }
}

extension FlagEvaluating {
    /// The value of an evaluation in the caller's type.
    @inline(__always)
    func value<FlagValue: FlagRepresentable>(
        of evaluation: Evaluation,
        _ key: FlagKey,
        default fallback: FlagValue
    ) -> FlagValue {
        let resolution = FlagValue.resolve(evaluation, default: fallback)
        if resolution.errorCode == .typeMismatch { self.recordMismatch(of: key) }
        return resolution.value
    }

    /// Records the one failure that `evaluate` cannot see.
    func recordMismatch(of key: FlagKey) {
        (self as? BanderaClient)?.failures.record(.typeMismatch, of: key)
    }
}
