internal import BanderaClientProtocol
public import Flags

/// What flags are for one context, all at the same revision: what a front end starts with.
///
/// ```swift
/// let page = "<script>window.flags = \(client.allValues(for: user).json)</script>"
/// ```
public struct FlagValues: Sendable {
    /// The revision that the values are true of.
    public let revision: Revision
    /// The flags, sorted by key, and what each is.
    public let evaluations: [(key: FlagKey, evaluation: Evaluation)]

    /// No values.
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

    /// The value of a flag; `nil` when it has none.
    public subscript(key: FlagKey) -> Value? {
        var (low, high) = (0, self.evaluations.count)
        while low < high {
            let middle = (low + high) / 2
            if self.evaluations[middle].key < key { low = middle + 1 } else { high = middle }
        }
        guard low < self.evaluations.count, self.evaluations[low].key == key else { return nil }
        return self.evaluations[low].evaluation.value
    }

    /// The answer to a bulk evaluation of OFREP, which OpenFeature's web providers read.
    ///
    /// It can stand in a page's `<script>` as it is: nothing in it ends the element.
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
