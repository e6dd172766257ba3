internal import ArgumentParser
internal import Flags
internal import TimeZones

/// The fields of a flag that both `flag create` and `flag update` can set.
struct FlagFieldOptions: ParsableArguments {
    @Option(help: "The display name.")
    var name: String?

    @Option(help: "A description of the flag.")
    var description: String?

    @Option(
        help: ArgumentHelp(
            "The status: draft, active, paused, completed or rolled_back. Users get the on "
                + "variation only if the flag is active.",
            valueName: "status"
        ),
        completion: .list(FlagStatus.allCases.map(\.rawValue))
    )
    var status: String?

    @Option(
        help: ArgumentHelp(
            "The percentage of the audience that gets the on variation, from 0 to 100, such as "
                + "12.5.",
            valueName: "percent"
        )
    )
    var rollout: String?

    @Option(
        name: .customLong("target-plans"),
        help: ArgumentHelp(
            "Limit the audience to these plans; '' removes the limit. May be repeated.",
            valueName: "plan[,…]"
        )
    )
    var plans: [String] = []

    @Option(
        name: .customLong("target-roles"),
        help: ArgumentHelp(
            "Limit the audience to these roles; '' removes the limit. May be repeated.",
            valueName: "role[,…]"
        )
    )
    var roles: [String] = []

    @Option(
        name: .customLong("target-companies"),
        help: ArgumentHelp(
            "Limit the audience to these companies; '' removes the limit. May be repeated.",
            valueName: "company[,…]"
        )
    )
    var companies: [String] = []

    @Option(
        name: .customLong("target-regions"),
        help: ArgumentHelp(
            "Limit the audience to these regions; '' removes the limit. May be repeated.",
            valueName: "region[,…]"
        )
    )
    var regions: [String] = []

    @Option(
        help: ArgumentHelp(
            "The date when the flag takes effect, such as 2026-12-24 or '2026-12-24 18:00', in the "
                + "organization's time zone; 'none' for no start.",
            valueName: "date"
        )
    )
    var start: String?

    @Option(
        help: ArgumentHelp(
            "The date when the flag stops taking effect; 'none' for no end.",
            valueName: "date"
        )
    )
    var end: String?

    @Option(
        name: .customLong("variation"),
        help: ArgumentHelp(
            "A variation and its value, such as blue=navy or limit=10. May be repeated (default: "
                + "on=true and off=false).",
            valueName: "name=value"
        )
    )
    var variations: [String] = []

    @Option(
        name: .customLong("number-type"),
        help: ArgumentHelp(
            "The type in which clients receive the flag's numbers: integer or float; 'none' lets "
                + "the variations decide.",
            valueName: "type"
        ),
        completion: .list(ServedType.numbers.map(\.rawValue) + ["none"])
    )
    var numberType: String?

    @Option(
        name: .customLong("on-variation"),
        help: ArgumentHelp(
            "The variation for users in the rollout (default: the first one that is not off).",
            valueName: "name"
        )
    )
    var onVariation: String?

    @Option(
        name: .customLong("off-variation"),
        help: ArgumentHelp(
            "The variation for all other users (default: the one named 'off' or 'control', or else the last one).",
            valueName: "name"
        )
    )
    var offVariation: String?

    @OptionGroup var targeting: FlagTargetingOptions
}

extension FlagFieldOptions {
    /// The dates, as typed.
    var dates: [String?] { [self.start, self.end, self.targeting.temporaryUntil] }

    /// Whether a variation is a number that is written as a float, such as `2.0`.
    var writesFloats: Bool {
        self.variations.contains { text in
            let value = text.drop { $0 != "=" }.dropFirst()
            return Double(value) != nil && Value.isFloat(value)
        }
    }

    /// The checked change that the options describe; dates without an offset are in `zone`.
    func patch(in zone: TimeZoneRules = .utc) throws(CommandFailure) -> FlagPatch {
        var patch = FlagPatch()
        patch.name = self.name
        patch.description = self.description
        if let status { patch.status = try FlagFields.status(status) }
        if let rollout { patch.rollout = try FlagFields.rollout(rollout) }
        patch.plans = FlagFields.names(self.plans)
        patch.roles = FlagFields.names(self.roles)
        patch.companies = FlagFields.names(self.companies)
        patch.regions = FlagFields.names(self.regions)
        patch.start = try FlagFields.bound(self.start, from: "--start", in: zone)
        patch.end = try FlagFields.bound(self.end, from: "--end", in: zone)
        if case .at(let start) = patch.start, case .at(let end) = patch.end, end <= start {
            throw .usage(
                "invalid dates: the end \(end.rfc3339) must be after the start \(start.rfc3339)"
            )
        }
        if !self.variations.isEmpty {
            patch.variations = try FlagFields.variations(self.variations)
        }
        patch.numberType = try self.numberType.map(FlagFields.numberType)
        patch.onVariation = self.onVariation
        patch.offVariation = self.offVariation
        try self.targeting.add(to: &patch, in: zone)
        try FlagFields.checkNames(patch)
        return patch
    }
}

/// How the fields of a flag are written on a command line.
enum FlagFields {
    /// Reads a percentage.
    static func rollout(_ text: String) throws(CommandFailure) -> RolloutPercentage {
        do throws(FlagsError) {
            return try RolloutPercentage(
                parsing: text.hasSuffix("%") ? String(text.dropLast()) : text
            )
        } catch {
            throw .usage("invalid rollout percentage: \(error.message)")
        }
    }

    /// Reads a status.
    static func status(_ text: String) throws(CommandFailure) -> FlagStatus {
        guard let status = FlagStatus(rawValue: text) else {
            throw .usage(
                "'\(text)' is not a status: expected "
                    + "\(FlagStatus.allCases.map(\.rawValue).joined(separator: ", "))"
            )
        }
        return status
    }

    /// Reads a number type; `none` or an empty text removes it.
    static func numberType(_ text: String) throws(CommandFailure) -> String {
        guard !text.isEmpty, text != "none" else { return "" }
        let known = ServedType.numbers.map(\.rawValue)
        guard known.contains(text) else {
            throw .usage(Texts.invalidChoice(text, option: "--number-type", known + ["none"]))
        }
        return text
    }

    /// A date; `none` or an empty text removes it.
    static func bound(
        _ text: String?,
        from option: String,
        in zone: TimeZoneRules
    ) throws(CommandFailure) -> FlagPatch.Bound? {
        guard let text else { return nil }
        guard !text.isEmpty, text != "none" else { return FlagPatch.Bound.none }
        do throws(FlagsError) {
            return .at(try WrittenTime(parsing: text).moment(in: zone))
        } catch {
            throw .usage("invalid date for \(option): \(error.message)")
        }
    }

    /// `nil` when the option was not given; empty when it was given as ''.
    static func names(_ texts: [String]) -> [String]? {
        guard !texts.isEmpty else { return nil }
        return texts.flatMap { $0.split { $0 == "," || $0.isNewline } }.map(\.trimmingSpaces)
            .filter { !$0.isEmpty }
    }

    /// `name=JSON` texts, whose names must differ.
    static func variations(_ texts: [String]) throws(CommandFailure) -> [Variation] {
        try self.fields(texts, option: "--variation")
            .map { Variation(name: $0.name, value: $0.value) }
    }

    /// `name=JSON` texts of `option`, whose names must differ.
    static func fields(
        _ texts: [String],
        option: String,
        isContext: Bool = false
    ) throws(CommandFailure) -> [Value.Field] {
        var fields: [Value.Field] = []
        for text in texts {
            let field = try JSONText.field(text, option: option, isContext: isContext)
            guard !fields.contains(where: { $0.name == field.name }) else {
                throw .usage("\(option) sets '\(field.name)' twice")
            }
            fields.append(field)
        }
        return fields
    }

    /// Checks that the on and off variations exist, if the variations are set, too.
    static func checkNames(_ patch: FlagPatch) throws(CommandFailure) {
        guard let known = patch.variations?.map(\.name) else { return }
        let named = [
            ("--on-variation", patch.onVariation), ("--off-variation", patch.offVariation),
        ]
        for (option, name) in named {
            if let name, !known.contains(name) {
                throw .usage(
                    "unknown variation '\(name)' for \(option): expected "
                        + "\(known.joined(separator: ", "))"
                )
            }
        }
    }
}
