internal import BanderaClientProtocol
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
        Difference(kind: "", subject: "", before: before, after: after).entries.map { entry in
            entry.path.isEmpty ? "" : "\(entry.path) \(self.text(entry))"
        }.filter { !$0.isEmpty }.joined(separator: "; ")
    }

    private static func lines(_ entry: DocumentDiff.Entry) -> [String] {
        // A new object is shown with all its fields.
        if entry.path.isEmpty, entry.before == .null, case .object(let fields) = entry.after {
            return fields.map { "    \($0.name): \(self.json($0.value))" }
        }
        return ["    \(entry.path): \(self.text(entry))"]
    }

    private static func text(_ entry: DocumentDiff.Entry) -> String {
        "\(self.json(entry.before)) -> \(self.json(entry.after))"
    }

    private static func json(_ value: Value) -> String {
        value == .null ? "nothing" : Table.printable(value.json)
    }
}

/// Prints the result of `apply`.
enum ApplyRendering {
    /// The changes, printed before they are made; their counts if there are many.
    static func changes(_ steps: [ApplyStep], isVerbose: Bool) -> Document {
        guard isVerbose || steps.count <= ProgramLimits.changesPrintedMax else {
            let summary = ApplySummary(steps: steps).text
            return Document(text: "\(summary) (--verbose prints every change)", json: Value.null)
        }
        let lines = steps.map { self.lines($0, at: nil).joined(separator: "\n") }
        return Document(text: lines.joined(separator: "\n"), json: Value.null)
    }

    /// What 'bandera diff' prints; `subject` names the environments of the file.
    static func comparison(_ steps: [ApplyStep], with subject: String) -> Document {
        let text =
            steps.isEmpty
            ? "no differences in \(subject)" : self.changes(steps, isVerbose: true).text
        return Document(text: text, json: NamedList("changes", steps.map(\.difference)))
    }

    private static func summary(_ count: Int, in subject: String, isDryRun: Bool) -> String {
        switch (count, isDryRun) {
        case (0, _): "nothing to change in \(subject)"
        case (1, true): "1 change would be made in \(subject)"
        case (_, true): "\(count) changes would be made in \(subject)"
        case (1, false): "1 change was made in \(subject)"
        case (_, false): "\(count) changes were made in \(subject)"
        }
    }

    private static func lines(_ step: ApplyStep, at revision: Revision?) -> [String] {
        let place = step.environment.map { " (\($0))" } ?? ""
        let note = revision.map { ", revision \($0.description)" } ?? ""
        let text = DifferenceRendering.lines(step.difference)
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        return ["\(lines[0])\(place)\(note)"] + lines.dropFirst().map(String.init)
    }

    /// The steps and the revisions that they ended with; `nil` for a dry run.
    ///
    /// The text of a finished step has no differences, because they were printed before.
    static func document(
        _ steps: [ApplyStep],
        at revisions: [Revision]?,
        in subject: String,
        effects: [UserEffect] = [],
        isVerbose: Bool = true
    ) -> Document {
        var lines: [String] = []
        if revisions == nil, !steps.isEmpty {
            lines.append(self.changes(steps, isVerbose: isVerbose).text)
        } else if isVerbose || steps.count <= ProgramLimits.changesPrintedMax {
            lines = steps.enumerated().map { self.lines($1, at: revisions?[$0])[0] }
        }
        lines += effects.map(\.line)
        lines.append(self.summary(steps.count, in: subject, isDryRun: revisions == nil))
        let answer = ApplyAnswer(steps: steps, revisions: revisions, effects: effects)
        return Document(text: lines.joined(separator: "\n"), json: answer)
    }
}
