internal import Advice
internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import TimeZones

/// Prints change sets and their results, with times in the organization's zone.
struct ScheduleRendering {
    let zone: TimeZoneRules
    /// The environments of the request, for a result without changes.
    var requested: [String] = []
    /// The command that ends the release or the experiment that the set starts, which no undo does.
    var stop: String?

    /// The objects that the result of an applied set names.
    private static let appliedChangesMax = 5

    /// The changes, their effects on users, and a sentence about the result.
    ///
    /// A summary takes the place of the changes and of the effects on their own flag, unless the output is wide.
    func document(_ response: ChangeResponse, isWide: Bool = false) -> Document {
        var lines = response.summary.isEmpty ? [] : [Table.printable(response.summary)]
        let isApplied = response.state == ChangeSet.State.applied.rawValue
        if lines.isEmpty, isApplied, !isWide {
            // The plan and the effects say what a start changes.
            let shown = response.changes.prefix(self.stop == nil ? Self.appliedChangesMax : 0)
            lines += shown.map { DifferenceRendering.line($0.difference, in: $0.environment) }
            // A suggested command acts in one environment, and an effect does not name its own.
            let places = response.environments
            lines +=
                (self.stop == nil ? self.rest(of: response, after: shown.count) : [])
                + response.effects.untold.map {
                    places.count <= 1 ? $0.lineWithCommand(in: places) : $0.line
                }
            lines.append(self.sentence(response))
        } else if lines.isEmpty || isWide {
            lines += self.lines(of: response) + [self.sentence(response)]
        } else {
            let own = Set(response.changes.map(\.subject))
            lines += response.effects.filter { !own.isEmpty && !own.contains($0.flag) }.map(\.line)
            lines.append(
                isApplied
                    ? "applied\(self.place(of: response)); take it back: \(self.undo(of: response))"
                    : self.sentence(response)
            )
        }
        return Document(text: lines.joined(separator: "\n"), json: response)
    }

    /// The changes of a plan, and the state of its set after an approval.
    func text(_ plan: ChangeResponse, approved set: ChangeSet) -> String {
        var result = plan
        (result.state, result.revision, result.at) = (set.state.rawValue, set.revision, set.at)
        // The answer to the approval has them.
        if set.state == .applied { result.effects = [] }
        var rendering = self
        let created = plan.changes.filter { $0.action == "create" }.map(\.kind)
        if let key = set.flags.first, set.flags.count == 1 {
            rendering.stop =
                created.contains("release")
                ? "release abort \(key)"
                : created.contains("experiment") ? "experiment stop \(key)" : nil
        }
        let sentence =
            set.state == .proposed
            ? "change set \(set.id)\(self.place(of: plan)) needs more approvals"
            : rendering.sentence(result)
        return (self.lines(of: result) + [sentence]).joined(separator: "\n")
    }

    /// Change sets, a row each.
    func list(_ response: ChangeSetsResponse) -> Document {
        let table = Table(
            [
                .numbers("ID"), .words("AT"), .words("STATE"), .words("ENVIRONMENTS"),
                .words("CHANGES"), .words("AUTHOR"), .words("REASON"),
            ],
            rows: response.changeSets.map { set in
                [
                    set.id.description, set.at.map(self.zone.rfc3339) ?? "",
                    set.isWaiting && !set.problem.isEmpty ? "blocked" : set.state.rawValue,
                    set.environments.joined(separator: ", "),
                    Self.summary(set), set.author,
                    set.reason,
                ]
            }
        )
        return Document(table: table, json: response)
    }

    /// Such as `update 2 flags: new_search, new_checkout`.
    static func summary(_ set: ChangeSet) -> String {
        let keys = set.flags + set.segments
        if let intent = set.intent, let key = set.flags.first {
            let lists = [("user", intent.users), ("company", intent.companies)].filter {
                !$1.isEmpty
            }
            let whom =
                lists.map { "\($0) \($1.shortList { $0 })" }
                + (intent.exception.map { [$0.clauses.text] } ?? [])
            if intent.removesException {
                return "end the exception of \(key) for \(whom.joined(separator: "; "))"
            }
            return
                "turn \(key) \(intent.isOn ? "on" : "off") for \(whom.isEmpty ? "everybody" : whom.joined(separator: "; "))"
        }
        let shown = keys.prefix(3).joined(separator: ", ") + (keys.count > 3 ? ", …" : "")
        let counts = set.idCounts.isEmpty ? set.objectCounts : set.idCounts
        return self.text(counts) + (keys.isEmpty ? "" : ": \(shown)")
    }

    /// One change set and its plan.
    func details(_ response: ChangeSetsResponse) -> Document {
        let heading = response.changeSets.flatMap { set in
            [
                "change set \(set.id) of \(set.author)"
                    + (set.reason.isEmpty ? "" : ": \(set.reason)"),
                set.state.rawValue + (set.finishedBy.isEmpty ? "" : " by \(set.finishedBy)"),
            ]
        }
        let lines = heading.map(Table.printable) + self.lines(of: response)
        return Document(text: lines.joined(separator: "\n"), json: response)
    }

    /// The time, the plan and the problem of a change set.
    func lines(of response: ChangeSetsResponse) -> [String] {
        guard let set = response.changeSets.first else { return [] }
        let plan = response.plans.first
        let problem = response.problem.isEmpty ? set.problem : response.problem
        var lines = set.at.map { ["time: \(self.zone.text($0))"] } ?? []
        lines += plan.map { self.lines(of: $0) } ?? [Self.summary(set)]
        lines += (plan?.warnings ?? []).map {
            Table.printable("warning: \(Invocation.current.suggestions.completing($0))")
        }
        let label = set.state == .cancelled ? "reason" : "problem"
        return lines + (problem.isEmpty ? [] : [Table.printable("\(label): \(problem)")])
    }

    private func lines(of response: ChangeResponse) -> [String] {
        let lines = response.changes.map { change in
            let text = DifferenceRendering.lines(change.difference)
            guard !change.environment.isEmpty else { return text }
            let end = text.firstIndex(of: "\n") ?? text.endIndex
            return "\(text[..<end]) (\(change.environment))\(text[end...])"
        }
        return lines + self.rest(of: response, after: lines.count) + response.effects.map(\.line)
    }

    /// The line that counts the changes which are not shown, if there are any.
    private func rest(of response: ChangeResponse, after shown: Int) -> [String] {
        let rest = response.counts.reduce(0) { $0 + Int($1.count) } - shown
        let more = shown > 0 ? "and \(rest) more; " : ""
        return rest > 0 ? ["\(more)in all: \(Self.text(response.counts))"] : []
    }

    private func sentence(_ response: ChangeResponse) -> String {
        let (id, time) = (response.id, response.at.map { " for \(self.zone.text($0))" } ?? "")
        let place = self.place(of: response)
        let already = response.isRepeated ? "already " : ""
        switch ChangeSet.State(rawValue: response.state) {
        case .proposed:
            return "\(already)proposed change set \(id)\(place)\(time): others can approve it with "
                + "'\(self.suggesting("proposal approve", response))'"
        case .scheduled:
            return "\(already)scheduled change set \(id)\(place)\(time): cancel it with "
                + "'\(self.suggesting("schedule cancel", response))'"
        case .applied:
            if let stop = self.stop {
                let command = Invocation.current.suggesting(stop, in: response.environments)
                return
                    "applied change set \(id)\(place), revision \(response.revision): stop it with '\(command)'"
            }
            return "applied change set \(id)\(place), revision \(response.revision): undo it with "
                + "'\(self.undo(of: response))'"
        case .some(let state): return "change set \(id)\(place) is \(state.rawValue)"
        case nil:
            guard response.state == ChangeResponse.planned else {
                return "nothing to change\(place)"
            }
            return WriteRendering.dryRunNote(
                at: response.revision,
                place: place,
                time: time,
                approvals: response.approvals
            )
        }
    }

    private func place(of response: ChangeResponse) -> String {
        WriteRendering.place(response.changes.isEmpty ? self.requested : response.environments)
    }

    private func undo(of response: ChangeResponse) -> String {
        let command = "undo \(response.id)" + (response.approvals > 0 ? " --propose" : "")
        return Invocation.current.suggesting(command, in: response.environments)
    }

    /// A command that takes the ID of the change set.
    private func suggesting(_ command: String, _ response: ChangeResponse) -> String {
        Invocation.current.suggesting("\(command) \(response.id)", in: response.environments)
    }

    /// Such as `create 2 flags, update 1 segment`.
    private static func text(_ counts: [ChangeTally]) -> String {
        counts.map { tally in
            let plural = tally.kind == "company" ? "companies" : "\(tally.kind)s"
            return "\(tally.action) \(tally.count) \(tally.count == 1 ? tally.kind : plural)"
        }.joined(separator: ", ")
    }
}
