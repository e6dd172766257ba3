internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaReleases
internal import Flags

/// The command `bandera flag override`.
struct FlagOverrideCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "override",
        abstract: "Manage overrides: fixed variations for a user, company, plan or organization.",
        discussion: """
            The most specific override wins (user, company, plan, organization, platform), unless \
            one above it is locked:

              bandera flag override set new_search on --for company=globex
              bandera flag override set new_search off --for organization --locked
            """,
        subcommands: [Set.self, Remove.self, List.self]
    )

    /// The command `bandera flag override set`.
    struct Set: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Set an override. An existing override at the same level is replaced."
        )

        @OptionGroup var flag: FlagArgument

        @Argument(help: "The name of the variation.")
        var variation: String

        @OptionGroup var place: OverridePlaceOption

        @ArgumentParser.Flag(
            help: "Lock the override, so that more specific overrides do not apply."
        )
        var locked = false

        @OptionGroup var change: ChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let key = try self.flag.checked()
            let (level, subject) = try self.place.checked()
            let override = Override(
                level: level,
                subject: subject,
                variation: self.variation,
                isLocked: self.locked
            )
            try await FlagChange.run(
                self.connection,
                "override",
                key,
                on: self.change.terms
            ) { .setOverride($0, key, override) }
        }
    }

    /// The command `bandera flag override remove`.
    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove an override.",
            aliases: ["rm"]
        )

        @OptionGroup var flag: FlagArgument
        @OptionGroup var place: OverridePlaceOption
        @OptionGroup var change: ChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let key = try self.flag.checked()
            let (level, subject) = try self.place.checked()
            try await FlagChange.run(
                self.connection,
                "override",
                key,
                on: self.change.terms
            ) { .removeOverride($0, key, level, subject: subject) }
        }
    }

    /// The command `bandera flag override list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the overrides of a flag.",
            discussion: "JSON fields: overrides (level, subject, variation, locked)."
        )

        @OptionGroup var flag: FlagArgument
        @OptionGroup var freshness: FreshnessOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let key = try self.flag.checked()
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("list", "the overrides of flag \(key)")
            ) { session in
                let environment = try session.settings.requiredEnvironment()
                let flag = try await session.client.getFlag(
                    key,
                    in: environment,
                    isLinearizable: self.freshness.linearizable
                ).flag
                session.answer(TargetingRendering.document(flag.allOverrides))
            }
        }
    }
}

/// The level of an override.
struct OverridePlaceOption: ParsableArguments {
    @Option(
        name: .customLong("for"),
        help: ArgumentHelp(
            "Who the override applies to: platform, organization, plan=ID, company=ID or user=KEY.",
            valueName: "level[=subject]"
        ),
        completion: .list(OverrideLevel.allCases.map(\.rawValue))
    )
    var place: String

    /// The level and its subject; the subject is empty for platform and organization.
    func checked() throws(CommandFailure) -> (level: OverrideLevel, subject: String) {
        let parts = self.place.split(separator: "=", maxSplits: 1).map(String.init)
        let subject = parts.count > 1 ? parts[1] : ""
        guard let name = parts.first, let level = OverrideLevel(rawValue: name),
            subject.isEmpty == (level <= .organization)
        else {
            throw .usage(
                "invalid value '\(self.place)' for --for: expected platform, organization, "
                    + "plan=ID, company=ID or user=KEY"
            )
        }
        guard !subject.contains(",") else {
            throw .usage(
                "'\(subject)' names more than one \(name): repeat the command for each of them"
            )
        }
        return (level, subject)
    }
}
