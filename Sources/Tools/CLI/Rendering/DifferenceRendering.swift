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
        let heading = self.heading(difference)
        if let event = self.event(difference) { return "\(heading)\n    \(event)" }
        guard difference.after != .null else { return heading }
        return ([heading] + self.entries(of: difference).flatMap(self.lines)).joined(
            separator: "\n"
        )
    }

    /// An object and its changed values in one line, which has none for an object that comes or goes.
    static func line(_ difference: Difference, in place: String = "") -> String {
        let heading = self.heading(difference) + (place.isEmpty ? "" : " (\(place))")
        let values = self.values(difference)
        return Table.fitted(values.isEmpty ? heading : "\(heading): \(values)")
    }

    /// The changed values of an object in one line.
    static func values(_ difference: Difference) -> String {
        self.event(difference)
            ?? self.entries(of: difference).filter { !$0.path.isEmpty }.map {
                "\($0.path) \($0.transition)"
            }.joined(separator: "; ")
    }

    private static func heading(_ difference: Difference) -> String {
        guard self.event(difference) == nil else { return "~ experiment \(difference.subject)" }
        let sign = difference.before == .null ? "+" : difference.after == .null ? "-" : "~"
        return "\(sign) \(difference.kind) \(difference.subject)"
    }

    private static func event(_ difference: Difference) -> String? {
        ExperimentHistory.sentence(kind: difference.kind, difference.after)
    }

    /// The phase of a flag only tells SDKs what to report.
    private static func entries(of difference: Difference) -> [DocumentDiff.Entry] {
        (ReleaseRendering.readable(difference) ?? difference).readableEntries.filter {
            $0.path != "phase" && !$0.path.hasPrefix("phase/")
        }
    }

    /// What a change changed, in one line.
    static func sentence(_ before: Value, _ after: Value) -> String {
        Difference(kind: "", subject: "", before: before, after: after).sentence
    }

    private static func lines(_ entry: DocumentDiff.Entry) -> [String] {
        // A new object is shown with the fields that it sets.
        if entry.path.isEmpty, entry.before == .null, case .object(let fields) = entry.after {
            return fields.filter { ![.null, "", [], [:]].contains($0.value) }.map {
                "    \($0.name): \(DocumentDiff.Entry.text($0.value))"
            }
        }
        return ["    \(entry.path): \(entry.transition)"]
    }
}
