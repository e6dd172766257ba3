internal import ArgumentParser
internal import BanderaClientProtocol
internal import Flags
internal import Service

/// The options of `flag list` that select flags.
struct FlagSearchOptions: ParsableArguments {
    private static let states = FlagState.allCases.filter { $0 != .any }.map(\.rawValue)

    @Option(
        help: ArgumentHelp(
            "Only flags with this status: \(Self.states.joined(separator: ", ")). "
                + "Active flags whose dates have not come or are over are not_started or ended.",
            valueName: "status"
        ),
        completion: .list(Self.states)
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
        let (tags, owner) = (
            self.tag.map { $0[...].trimmingSpaces }, self.owner?[...].trimmingSpaces
        )
        // An empty name asks for flags without one, which a query cannot say.
        var filter = try FlagFilter(
            self.conditions + (tags.contains("") ? ["tags="] : []) + (owner == "" ? ["owner="] : [])
        )
        filter.query = FlagQuery(search: self.search ?? "")
        (filter.query.tags, filter.query.owner) = (tags.filter { !$0.isEmpty }, owner ?? "")
        (filter.time, filter.text) = (now, self.search?.lowercased() ?? "")
        if let status {
            let name = status.lowercased().replacing("-", with: "_")
            guard let state = FlagState(rawValue: name), state != .any else {
                throw .usage(Texts.invalidChoice(status, option: "--status", Self.states))
            }
            filter.query.state = state
        }
        return filter
    }
}
