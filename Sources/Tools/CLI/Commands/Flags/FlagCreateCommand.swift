internal import Administration
internal import Advice
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Declarative
internal import Flags
internal import TimeZones

/// The command `bandera flag create`.
struct FlagCreateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create",
        abstract: "Create a flag.",
        discussion: """
              bandera flag create dark_mode --on
              bandera flag create theme --value blue --default grey

            Without --on, nobody gets the flag until you run 'bandera flag on'.
            """
    )

    @OptionGroup var flag: FlagArgument

    @ArgumentParser.Flag(
        name: .customLong("on"),
        help: "Turn the flag on: for everybody, unless --rollout, --target or --rule say for whom."
    )
    var isOn = false

    @ArgumentParser.Flag(help: "Enable the flag.")
    var enabled = false

    @OptionGroup var values: ValueOptions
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

    @ArgumentParser.Flag(
        help: "Create the flag in every environment of the organization, or in none."
    )
    var allEnvironments = false

    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let zone = try await OrganizationTime.zone(for: self.fields.dates, self.connection)
        let definition = try self.connection.reading { () throws(CommandFailure) in
            try self.definition(in: zone)
        }
        if self.values.fallback != nil, Set(definition.variations.map(\.value)).count == 1 {
            let update = "flag update \(definition.key) --value VALUE"
            StandardStreams.warn(
                "without --value, the flag has the same value on and off; change that with '\(Invocation.current.suggesting(update))'"
            )
        }
        var terms = self.change.terms
        terms.choosesClientSide = self.fields.targeting.clientSide == true
        terms.writesFloats = try self.allFields().writesFloats
        guard !self.allEnvironments else {
            return try await self.createEverywhere(definition, on: terms)
        }
        try await FlagChange.run(self.connection, "create", definition.key, on: terms) {
            environment in
            .createFlag(environment, definition)
        }
    }

    private func createEverywhere(_ definition: FlagDefinition, on terms: CommandTerms) async throws
    {
        let doing = Texts.cannot("create", "flag \(definition.key)")
        try await ClusterSession.run(self.connection, doing: doing) { session in
            let home = try session.settings.requiredEnvironment()
            let all = try await session.client.tenancy(organization: home.organization).environments
            let places = [home] + all.map(\.id).filter { $0 != home }
            let commands = places.map { Command.createFlag($0, definition) }
            try await ChangeRequest(commands, of: home.organization, on: terms)
                .submit(in: session, on: terms)
        }
    }

    private func allFields() throws(CommandFailure) -> FlagFieldOptions {
        var fields = self.fields
        fields.variations = try self.values.variations(beside: fields.variations)
        return fields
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
        let patch = try self.allFields().patch(in: zone)
        patch.fill(&definition)
        if self.values.values != nil, patch.offVariation == nil {
            definition.offVariation = definition.variations.last?.name ?? ""
        }
        definition.chooseVariationsByName()
        do throws(FlagsError) {
            definition = try definition.validated()
        } catch {
            throw .usage(error.message)
        }
        guard self.isOn else { return definition }
        guard patch.status == nil else { throw .usage(Texts.cannotCombine("--on", "--status")) }
        definition.turnOn()
        definition.rollout = patch.rollout ?? definition.rollout
        return definition
    }
}
