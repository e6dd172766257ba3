internal import BanderaClientProtocol
internal import Declarative
internal import Flags
internal import TimeZones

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
    static func comparison(
        _ steps: [ApplyStep],
        with subject: String,
        warnings: [String] = [],
        effects: [UserEffect] = [],
        drift: [FileDrift] = []
    ) -> Document {
        let text =
            steps.isEmpty
            ? "\(self.nothing(besides: drift)) in \(subject)"
            : self.changes(steps, isVerbose: true).text + effects.gains.lines
        return Document(text: text) { json in
            json.beginObject()
            json.members("changes", steps) { step, json in
                json.beginObject()
                json.member("action", step.action.rawValue)
                json.member("kind", step.difference.kind)
                json.member("environment", step.environment?.description)
                json.member("subject", step.difference.subject)
                json.member("differences", step.difference.entries)
                json.endObject()
            }
            if !drift.isEmpty { json.member("drift", drift) }
            if !warnings.isEmpty { json.member("warnings", warnings) }
            if !effects.isEmpty { json.member("effects", effects) }
            json.endObject()
        }
    }

    private static func nothing(besides drift: [FileDrift]) -> String {
        drift.isEmpty ? "no differences" : "drift, but nothing to change"
    }

    /// The comparison as a comment on a pull request.
    ///
    /// All text from files and from the cluster is in a code block, whose fence is longer than any in it.
    static func markdown(
        _ steps: [ApplyStep],
        with subject: String,
        notes: [String],
        drift: [FileDrift] = []
    ) -> String {
        let summary = steps.isEmpty ? self.nothing(besides: drift) : ApplySummary(steps: steps).text
        let heading = "### Bandera: \(summary) in `\(subject)`"
        let all = notes.map { "! \($0)" } + steps.flatMap { self.lines($0, at: nil) }
        guard !all.isEmpty else { return heading }
        var (lines, room) = ([String](), ProgramLimits.markdownBytesMax)
        for line in all {
            let isLong = line.unicodeScalars.count > ProgramLimits.markdownLineMax
            let start = String(
                String.UnicodeScalarView(line.unicodeScalars.prefix(ProgramLimits.markdownLineMax))
            )
            lines.append(Table.printable(start) + (isLong ? "…" : ""))
            room -= lines[lines.count - 1].utf8.count + 1
            if room < 0 { break }
        }
        let text = lines.joined(separator: "\n")
        let runs = text.utf8.split { $0 != UInt8(ascii: "`") }
        let fence = String(repeating: "`", count: max(2, runs.map(\.count).max() ?? 0) + 1)
        let omitted = all.count - lines.count
        let rest = omitted == 0 ? "" : "\n\nLines left out: \(omitted). `bandera diff` prints all."
        return "\(heading)\n\n\(fence)diff\n\(text)\n\(fence)\(rest)"
    }

    /// The change sets and, for those that wait, the commands that go on with them.
    private static func sets(_ outcome: ApplyOutcome) -> [String] {
        outcome.times.map { id, at, places in
            let time = at.map { " for \(outcome.zone.text($0))" } ?? ""
            let state = (outcome.isRepeated ? "was already " : "is ") + outcome.state + time
            guard outcome.isWaiting else { return "change set \(id)" }
            return outcome.state == ChangeSet.State.proposed.rawValue
                ? "change set \(id) \(state); others approve it with '\(Invocation.current.suggesting("proposal approve \(id)", in: places))'"
                : "change set \(id) \(state); cancel it with '\(Invocation.current.suggesting("schedule cancel \(id)", in: places))'"
        }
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

    /// The steps and their result.
    ///
    /// Finished steps were printed before; only verbose output lists them again, with their revisions.
    static func document(
        _ steps: [ApplyStep],
        _ outcome: ApplyOutcome,
        in subject: String,
        effects: [UserEffect] = [],
        warnings: [String] = [],
        drift: [FileDrift] = [],
        isVerbose: Bool = true
    ) -> Document {
        var lines: [String] = []
        if outcome.isDryRun, !steps.isEmpty {
            lines.append(self.changes(steps, isVerbose: isVerbose).text)
        } else if !outcome.isWaiting, isVerbose {
            lines = steps.enumerated().map { self.lines($1, at: outcome.revisions[$0])[0] }
        }
        lines += effects.untold.map(\.line) + self.sets(outcome)
        if !outcome.isWaiting {
            let count =
                outcome.state == ChangeResponse.unchanged ? 0 : steps.count + outcome.unlisted
            lines.append(self.summary(count, in: subject, isDryRun: outcome.isDryRun))
        }
        lines += outcome.rescheduled.filter { $0.state == .proposed }.map { set in
            let places = set.environments.map { "\(set.organization)/\($0)" }
            let command = Invocation.current.suggesting("proposal approve \(set.id)", in: places)
            return
                "the rest of a schedule is proposed as change set \(set.id); others approve it with '\(command)'"
        }
        let answer = ApplyAnswer(
            steps: steps,
            outcome: outcome,
            effects: effects,
            warnings: warnings,
            drift: drift
        )
        return Document(text: lines.joined(separator: "\n"), json: answer)
    }
}
