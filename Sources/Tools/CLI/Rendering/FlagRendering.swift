internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import Flags
internal import TimeZones

/// Prints flags.
enum FlagRendering {
    /// One flag: name and value in rows, or an object.
    static func document(
        _ response: GetFlagResponse,
        among surroundings: FlagSurroundings? = nil
    ) -> Document {
        let flag = response.flag
        let groups = FlagGroups(flag)
        let surroundings = surroundings ?? FlagSurroundings(of: [flag])
        let zone = surroundings.zone
        var rows = [("KEY", flag.key.rawValue)]
        rows += surroundings.lines(about: flag).enumerated().map {
            ($0 == 0 ? "WHO GETS IT" : "", $1)
        }
        rows += [
            ("NAME", flag.name),
            ("DESCRIPTION", flag.description),
            ("STATUS", self.status(flag)),
            ("ENABLED", self.yesNo(flag.enabled)),
            ("ROLLOUT", self.shares(groups)),
            ("PLANS", self.list(flag.audience.plans)),
            ("ROLES", self.list(flag.audience.roles)),
            ("COMPANIES", self.list(flag.audience.companies)),
            ("REGIONS", self.list(flag.audience.regions)),
            ("START", flag.start.map(zone.rfc3339) ?? ""),
            ("END", flag.end.map(zone.rfc3339) ?? ""),
            ("VARIATIONS", self.variations(flag)),
            ("ON VARIATION", flag.onVariation),
            ("OFF VARIATION", flag.offVariation),
        ]
        rows += TargetingRendering.rows(flag, rules: groups.ownRules.map(\.line))
        let notes =
            [flag.definition.inversionWarning].compactMap(\.self)
            + flag.definition.percentageWarnings
        if !flag.isArchived { rows += notes.map { ("WARNING", $0.english) } }
        rows += [
            ("CREATED", "\(flag.createdAt.rfc3339) \(flag.createdBy)"),
            ("UPDATED", "\(flag.updatedAt.rfc3339) \(flag.updatedBy)"),
            ("REVISION", flag.revision.description),
        ]
        let table = Table(
            [.words("FIELD"), .words("VALUE")],
            rows: rows.filter { !$0.1.isEmpty }.map { [$0.0, $0.1] }
        )
        return Document(table: table, json: response)
    }

    /// Several flags, each with the users who get it.
    static func overview(
        _ response: ListFlagsResponse,
        among surroundings: FlagSurroundings
    ) -> Document {
        let table = Table(
            [.words("KEY"), .words("CHANGED"), .words("WHO GETS IT")],
            rows: response.flags.map {
                [$0.key.rawValue, self.age(of: $0.updatedAt), surroundings.recipients(of: $0)]
            }
        )
        return Document(table: table, json: response)
    }

    /// Such as `3 days ago`.
    static func age(of time: Timestamp) -> String {
        let minutes = SystemClock.now.milliseconds(since: time) / 60_000
        let units: [(name: String, minutes: Int64)] = [("day", 1_440), ("hour", 60), ("minute", 1)]
        guard let unit = units.first(where: { minutes >= $0.minutes }) else { return "just now" }
        let count = minutes / unit.minutes
        return "\(count) \(unit.name)\(count == 1 ? "" : "s") ago"
    }

    /// Several flags, each with its fields.
    static func document(_ response: ListFlagsResponse) -> Document {
        let table = Table(
            [
                .words("KEY"), .words("STATUS"),
                .words("ENABLED"), .numbers("ROLLOUT"),
                .words("AUDIENCE"), .words("UPDATED"),
                .numbers("REVISION"),
            ],
            rows: response.flags.map { flag in
                [
                    flag.key.rawValue, self.status(flag), self.yesNo(flag.enabled),
                    self.rollout(flag), self.audience(flag.audience),
                    flag.updatedAt.rfc3339, flag.revision.description,
                ]
            }
        )
        return Document(table: table, json: response)
    }

    /// The history of a flag, a row for each change.
    static func document(_ response: HistoryResponse, in zone: TimeZoneRules) -> Document {
        let table = Table(
            [
                .numbers("REVISION"), .words("TIME"),
                .words("ACTOR"), .words("ACTION"),
                .words("CHANGE"), .words("REASON"),
            ],
            rows: response.rows.map { row in
                [
                    row.revision.description, zone.rfc3339(row.time),
                    Principal(actor: row.actor, token: row.token).words,
                    row.action.rawValue, self.difference(row.before, row.after), row.reason,
                ]
            }
        )
        let note =
            response.hasMore
            ? response.rows.last.map {
                "\nmore rows exist: use --before \($0.revision.description) to see older ones, "
                    + "or set a higher --limit"
            } : response.isPruned ? "\nolder rows were pruned" : nil
        return Document(text: table.text + (note ?? ""), json: response)
    }

    /// The status, and whether the flag's dates have not come or are over.
    static func status(_ flag: Flag, at now: Timestamp = SystemClock.now) -> String {
        switch FlagState(of: flag, at: now) {
        case .notStarted: "active, not started"
        case .ended: "active, ended"
        case let state: state.rawValue
        }
    }

    /// The rollout in a list; no figure if other percentages decide who gets the flag.
    static func rollout(_ flag: Flag) -> String {
        if flag.definition.hasPercentageInRules || !FlagGroups(flag).others.isEmpty {
            return "see rules"
        }
        return flag.definition.importedOffWeight == nil ? "\(flag.rollout) %" : "see weights"
    }

    /// The share of the rollout, and then those of the other groups.
    private static func shares(_ groups: FlagGroups) -> String {
        ([groups.main] + groups.others).map {
            "\($0.share) %" + ($0.condition.isEmpty ? "" : " where \($0.condition.text)")
        }.joined(separator: "; ")
    }

    static func yesNo(_ value: Bool) -> String { value ? "yes" : "no" }

    static func list(_ names: [String]) -> String { names.joined(separator: ", ") }

    /// The variations with their values as JSON, in one cell.
    static func variations(_ flag: Flag) -> String {
        flag.variations.map { "\($0.name)=\(self.json($0.value))" }.joined(separator: ", ")
    }

    /// A value in a cell: strings without quotes, and nothing for empty values.
    static func cell(_ value: Value) -> String {
        switch value {
        case .string(let text): text
        case .array([]), .object([]): ""
        default: self.json(value)
        }
    }

    /// A value as JSON; nothing for null.
    static func json(_ value: Value) -> String { value == .null ? "" : value.json }

    /// The audience of a flag in one cell.
    static func audience(_ audience: Audience) -> String {
        guard !audience.isEverybody else { return "everybody" }
        let parts = [
            ("plans", audience.plans), ("roles", audience.roles),
            ("companies", audience.companies),
            ("regions", audience.regions),
        ]
        return parts.filter { !$0.1.isEmpty }
            .map { "\($0.0) \($0.1.joined(separator: ","))" }.joined(separator: "; ")
    }

    /// The changed fields in one cell.
    static func difference(_ before: Flag?, _ after: Flag) -> String {
        guard let before else { return "" }
        func cells(_ flag: Flag) -> [(String, String)] {
            [
                ("name", flag.name), ("description", flag.description),
                ("enabled", self.yesNo(flag.enabled)),
                ("status", flag.isArchived ? "archived" : flag.status.rawValue),
                ("rollout", self.shares(FlagGroups(flag))),
                ("audience", self.audience(flag.audience)),
                ("start", flag.start?.rfc3339 ?? "-"),
                ("end", flag.end?.rfc3339 ?? "-"),
                ("variations", self.variations(flag)),
                ("on variation", flag.onVariation),
                ("off variation", flag.offVariation),
            ]
                + TargetingRendering.rows(flag, rules: FlagGroups(flag).ownRules.map(\.formula)).map
            {
                row in
                (row.0.lowercased(), row.1.isEmpty ? "-" : row.1)
            }
        }
        return zip(cells(before), cells(after)).filter { $0.1 != $1.1 }
            .map { "\($0.0) \(self.transition(of: $0.0, $0.1, $1.1))" }.joined(separator: "; ")
    }

    /// Of rules and overrides, only those that come or go.
    private static func transition(of field: String, _ before: String, _ after: String) -> String {
        let sides = [before, after].map { $0 == "-" ? [] : $0.split(separator: "; ") }
        let (had, has) = (Set(sides[0]), Set(sides[1]))
        guard ["rules", "overrides"].contains(field), had != has else {
            return "\(before) -> \(after)"
        }
        let added = sides[1].filter { !had.contains($0) }.map { "+\($0)" }
        return (added + sides[0].filter { !has.contains($0) }.map { "-\($0)" }).joined(
            separator: ", "
        )
    }
}
