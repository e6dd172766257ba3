internal import ArgumentParser
internal import Flags

/// The options of `flag list` that select flags.
struct FlagSearchOptions: ParsableArguments {
    /// What people call the state of a flag: its status, and whether its dates have come.
    enum State: String, CaseIterable {
        case draft
        case notStarted = "not_started"
        case active
        case ended
        case paused
        case completed
        case rolledBack = "rolled_back"
        case archived

        init(_ flag: Flags.Flag, at now: Timestamp) {
            guard !flag.isArchived else {
                self = .archived
                return
            }
            switch flag.status {
            case .draft: self = .draft
            case .paused: self = .paused
            case .completed: self = .completed
            case .rolledBack: self = .rolledBack
            case .active:
                self =
                    flag.isEarly(at: now) ? .notStarted : flag.hasEnded(at: now) ? .ended : .active
            }
        }
    }

    @Option(
        help: ArgumentHelp(
            "Only flags with this status: \(State.allCases.map(\.rawValue).joined(separator: ", ")). "
                + "Active flags whose dates have not come or are over are not_started or ended.",
            valueName: "status"
        ),
        completion: .list(State.allCases.map(\.rawValue))
    )
    var status: String?

    @Option(
        help: ArgumentHelp("Only flags with this tag. May be repeated.", valueName: "tag")
    )
    var tag: [String] = []

    @Option(help: ArgumentHelp("Only flags of this owner.", valueName: "name"))
    var owner: String?

    @Option(
        help: ArgumentHelp(
            "Only flags with this text in their key, name or description.",
            valueName: "text"
        )
    )
    var search: String?

    @Option(
        name: .customLong("where"),
        help: ArgumentHelp(
            "Filter by any field, such as rollout_percentage=100; without a value, list flags that "
                + "have the field set. Use the field names of the JSON output. If repeated, all "
                + "conditions must match.",
            valueName: "field[=value]"
        )
    )
    var conditions: [String] = []
}

extension FlagSearchOptions {
    /// The checked conditions on a flag.
    func filter(at now: Timestamp = SystemClock.now) throws(CommandFailure) -> FlagFilter {
        var filter = try FlagFilter(
            self.conditions + self.tag.map { "tags=\($0)" }
                + (self.owner.map { ["owner=\($0)"] } ?? [])
        )
        if let status {
            let name = status.lowercased().replacing("-", with: "_")
            guard let state = State(rawValue: name) else {
                let all = State.allCases.map(\.rawValue)
                throw .usage(Texts.invalidChoice(status, option: "--status", all))
            }
            filter.state = (state, now)
        }
        filter.text = self.search?.lowercased()
        return filter
    }
}
