internal import BanderaSDKProtocol
public import Flags

/// The values of all client-side flags for one context at one revision.
///
/// Use them to bootstrap a front end:
///
/// ```swift
/// let page = "<script>window.flags = \(client.allValues(for: user).json)</script>"
/// ```
public struct FlagValues: Sendable {
    /// The revision at which the flags were evaluated.
    public let revision: Revision
    /// The result for each flag, sorted by key.
    public let evaluations: [(key: FlagKey, evaluation: Evaluation)]

    /// Creates an empty set of values.
    public init() {
        self.revision = .zero
        self.evaluations = []
    }

    /// What the flags of `source` are for `context`; those that are hidden from clients are left out.
    package init(
        _ source: FlagSource,
        for context: borrowing EvaluationContext,
        now: Timestamp
    ) {
        self.revision = source.revision
        switch source {
        case .values(let values):
            self.evaluations = values.all.map { ($0.flag, $0.evaluation) }
        case .rules(let ruleset):
            self.evaluations = ruleset.flags.filter { !$0.isHiddenFromClients }
                .map { [context = copy context] in
                    ($0.key, ruleset.evaluate($0.key, context, now: now))
                }
        }
    }

    private init(_ revision: Revision, _ evaluations: [(key: FlagKey, evaluation: Evaluation)]) {
        self.revision = revision
        self.evaluations = evaluations
    }

    /// The values whose evaluations `isKept` says yes to.
    package func filter(_ isKept: (Evaluation) -> Bool) -> FlagValues {
        FlagValues(self.revision, self.evaluations.filter { isKept($0.evaluation) })
    }

    /// Returns a flag's value, or `nil` if the flag is missing or its evaluation failed.
    public subscript(key: FlagKey) -> Value? {
        var (low, high) = (0, self.evaluations.count)
        while low < high {
            let middle = (low + high) / 2
            if self.evaluations[middle].key < key { low = middle + 1 } else { high = middle }
        }
        guard low < self.evaluations.count, self.evaluations[low].key == key else { return nil }
        return self.evaluations[low].evaluation.value
    }

    /// The values as an OFREP bulk evaluation response, which OpenFeature's web providers read.
    ///
    /// The JSON is escaped so that you can embed it directly in a `<script>` element.
    public var json: String {
        var writer = JSONWriter()
        writer.beginObject()
        writer.name("flags")
        writer.beginArray()
        for (key, evaluation) in self.evaluations {
            writer.beginObject()
            writer.name("key")
            writer.string(key.rawValue)
            if let code = evaluation.errorCode {
                writer.name("errorCode")
                writer.string(code.rawValue)
            } else {
                writer.name("value")
                writer.value(evaluation.value ?? .null)
                writer.name("reason")
                writer.string(evaluation.reason.rawValue)
                writer.name("variant")
                writer.string(evaluation.variation ?? "")
            }
            writer.endObject()
        }
        writer.endArray()
        writer.endObject()
        // Only texts have such characters, and there the escapes mean the same.
        var json = ""
        for scalar in writer.text.unicodeScalars {
            switch scalar {
            case "<": json += "\\u003c"
            case "\u{2028}": json += "\\u2028"
            case "\u{2029}": json += "\\u2029"
            default: json.unicodeScalars.append(scalar)
            }
        }
        return json
    }
}
