internal import ArgumentParser

/// Finds options that take one value and are given several, of which the argument parser keeps the last.
enum RepeatedOptions {
    /// Options that aliases and wrappers set, for the caller to override.
    private static let overridable: Set = [
        "--ca", "--certificate", "--key", "--cluster", "--timeout", "--environment", "--profile",
        "--output", "--reason",
    ]

    /// Commands that stop a feature in an emergency, where a refusal does more harm than either value.
    private static let urgent: [any ParsableCommand.Type] = [
        FlagEmergencyRollbackCommand.self, FlagDisableCommand.self, FlagOffCommand.self,
        FlagStatusCommand<StatusMoves.Pause>.self,
        ReleaseControlCommand<ReleaseControls.Pause>.self,
        ReleaseControlCommand<ReleaseControls.Abort>.self,
    ]

    /// The warnings about the arguments of a command.
    ///
    /// - Throws: at a terminal, unless the option is meant to be overridden or the command is urgent.
    ///   Scripts go on, because earlier releases accepted them.
    static func check(
        _ arguments: [String],
        of command: any ParsableCommand.Type,
        isInteractive: Bool
    ) throws -> [String] {
        guard self.mayRepeat(arguments) else { return [] }
        let names = self.find(in: arguments, of: try CommandDescription.of(command))
        if isInteractive, !self.urgent.contains(where: { $0 == command }),
            let name = names.first(where: { !self.overridable.contains($0) })
        {
            throw CommandFailure.usage(
                "\(name) is given more than once, with different values",
                next: "give it once"
            )
        }
        return names.map {
            "\($0) is given more than once, with different values: the last one is used"
        }
    }

    /// A quick test that spares most commands the export of their declaration.
    ///
    /// An option with one value has one long spelling, and at most its initial as a short one.
    static func mayRepeat(_ arguments: [String]) -> Bool {
        var names: [Substring] = []
        for option in arguments where option.hasPrefix("-") {
            let name = option.dropFirst(option.hasPrefix("--no-") ? 5 : 0)
                .drop { $0 == "-" }.prefix { $0 != "=" }
            if names.contains(where: { $0 == name || $0 == name.prefix(1) || $0.prefix(1) == name })
            {
                return true
            }
            names.append(name)
        }
        return false
    }

    /// The long names of the options with different values, in the order of the command's help.
    static func find(in arguments: [String], of command: CommandDescription) -> [String] {
        var values: [String: Set<Substring>] = [:]
        var rest = arguments.prefix { $0 != "--" }
        while let argument = rest.popFirst() {
            let parts = argument.split(
                separator: "=",
                maxSplits: 1,
                omittingEmptySubsequences: false
            )
            let spelling = String(parts[0])
            guard
                let parameter = command.parameters.first(where: { $0.spellings.contains(spelling) })
            else { continue }
            if parameter.kind == "flag" {
                // `--no-x` is another value of `--x`.
                let isNegative = parameter.longName.hasPrefix("--no-")
                let name = isNegative ? "--" + parameter.longName.dropFirst(5) : parameter.longName
                values[name, default: []].insert(isNegative ? "false" : "true")
            } else if let value = parts.dropFirst().first ?? rest.popFirst()?[...],
                !parameter.isRepeating
            {
                values[parameter.longName, default: []].insert(value)
            }
        }
        return command.parameters.map(\.longName).filter { values[$0, default: []].count > 1 }
    }
}

extension CommandDescription.Parameter {
    /// The first long spelling; empty for a positional argument.
    var longName: String {
        self.spellings.first { $0.hasPrefix("--") } ?? self.spellings.first ?? ""
    }
}
