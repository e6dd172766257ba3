internal import BanderaClientProtocol
internal import Declarative
internal import Flags

/// Prints differences between objects.
enum DifferenceRendering {
    /// Objects that differ: a line each, and below it a line for each value.
    static func document(_ differences: [Difference]) -> Document {
        Document(text: self.text(differences), json: NamedList("changes", differences))
    }

    /// The same without JSON.
    static func text(_ differences: [Difference]) -> String {
        differences.isEmpty
            ? "no differences" : differences.map(self.lines).joined(separator: "\n")
    }

    /// An object and how it differs: `+` is new, `-` is gone, `~` is changed.
    static func lines(_ difference: Difference) -> String {
        if let event = ExperimentHistory.sentence(kind: difference.kind, difference.after) {
            return "~ experiment \(difference.subject)\n    \(event)"
        }
        let sign =
            difference.before == .null ? "+" : difference.after == .null ? "-" : "~"
        let heading = "\(sign) \(difference.kind) \(difference.subject)"
        guard difference.after != .null else { return heading }
        // The phase of a flag only tells SDKs what to report.
        let entries = difference.entries.filter {
            $0.path != "phase" && !$0.path.hasPrefix("phase/")
        }
        return ([heading] + entries.flatMap(self.lines)).joined(separator: "\n")
    }

    /// What a change changed, in one line.
    static func sentence(_ before: Value, _ after: Value) -> String {
        Difference(kind: "", subject: "", before: before, after: after).sentence
    }

    private static func lines(_ entry: DocumentDiff.Entry) -> [String] {
        // A new object is shown with all its fields.
        if entry.path.isEmpty, entry.before == .null, case .object(let fields) = entry.after {
            return fields.map { "    \($0.name): \(FileTexts.printable(json: $0.value))" }
        }
        return ["    \(entry.path): \(entry.transition)"]
    }
}
