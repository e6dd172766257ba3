internal import ArgumentParser
internal import BanderaClient
internal import Flags
internal import TimeZones

/// The command `bandera flag create`.
struct FlagCreateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create",
        abstract: "Create a flag.",
        discussion: "Users get the on variation only if the flag is enabled and active:\n\n"
            + "  bandera flag create new_search --enabled --status active --rollout 10"
    )

    @OptionGroup var flag: FlagArgument

    @ArgumentParser.Flag(help: "Enable the flag.")
    var enabled = false

    @OptionGroup var fields: FlagFieldOptions

    @Option(
        help: ArgumentHelp(
            "The salt for assigning users to the rollout (default: the flag's key). Flags with the "
                + "same salt select the same users.",
            valueName: "text"
        )
    )
    var salt: String = ""

    @Option(
        name: .customLong("bucket-by"),
        help: ArgumentHelp(
            "The context attribute that assigns users to the rollout (default: targetingKey).",
            valueName: "attribute"
        )
    )
    var bucketBy: String = ""

    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let zone = try await OrganizationTime.zone(for: self.fields.dates, self.connection)
        let definition = try self.connection.reading { () throws(CommandFailure) in
            try self.definition(in: zone)
        }
        var terms = self.change.terms
        terms.choosesClientSide = self.fields.targeting.clientSide == true
        terms.writesFloats = self.fields.writesFloats
        try await FlagChange.run(self.connection, "create", definition.key, on: terms) {
            environment in
            .createFlag(environment, definition)
        }
    }

    /// The checked definition that the options describe.
    func definition(
        in zone: TimeZoneRules = .utc
    ) throws(CommandFailure) -> FlagDefinition {
        var definition = FlagDefinition(
            key: try self.flag.checked(),
            enabled: self.enabled,
            salt: self.salt,
            bucketBy: self.bucketBy
        )
        try self.fields.patch(in: zone).fill(&definition)
        do throws(FlagsError) {
            return try definition.validated()
        } catch {
            throw .usage(error.message)
        }
    }
}
