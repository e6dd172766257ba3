internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera flag on`.
struct FlagOnCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "on",
        abstract: "Turn a flag on: for everybody, for a percentage, or for some users.",
        discussion: """
              bandera flag on dark_mode
              bandera flag on dark_mode 25% --plan PREMIUM
              bandera flag on dark_mode --company globex
              bandera flag on dark_mode --if 'email ends_with "@acme.com"'

            Named users are added to those who have the flag, and nobody else gets it. Without names \
            and a percentage, the users who last had the flag get it back; a new flag is for everybody.

            JSON fields: summary, and those of 'bandera undo'.
            """
    )

    @OptionGroup var flag: FlagArgument

    @Argument(
        help: ArgumentHelp(
            "The percentage of the group, or else of the rollout, such as 25%.",
            valueName: "percent"
        )
    )
    var percent: String?

    @Option(help: ArgumentHelp("The same, as an option.", valueName: "percent"))
    var rollout: String?

    @OptionGroup(title: "For whom") var who: RecipientOptions

    @ArgumentParser.Flag(help: "All users, except those for whom it was turned off.")
    var everybody = false

    @ArgumentParser.Flag(help: "Take the flag from all other users.")
    var only = false

    @ArgumentParser.Flag(
        help: "Turn the flag on although it was rolled back. A terminal asks instead."
    )
    var afterRollback = false

    @OptionGroup var change: ChangeSetOptions
    @OptionGroup var connection: PlaceOptions

    func run() async throws {
        let key = try self.flag.checked()
        guard self.percent == nil || self.rollout == nil else {
            throw CommandFailure.usage("the percentage is given twice")
        }
        let rollout = try (self.percent ?? self.rollout).map(FlagFields.rollout)
        let asked = try self.who.request(turning: key, on: true)
        try await ClusterSession.run(self.connection, doing: Texts.cannot("turn on", "flag \(key)"))
        {
            session in
            var request = try asked.placed(in: session)
            request.rollout = rollout
            request.isForEverybody = self.everybody
            request.isExclusive = self.only
            request.isAfterRollback = self.afterRollback
            if !self.afterRollback, Confirmation.isPossible {
                request.isAfterRollback = try await Self.confirmsRollback(request, in: session)
            }
            try await request.submit(in: session, on: self.change.terms)
        }
    }

    /// Shows who rolled the flag back and why, and asks; `false` if nobody did.
    private static func confirmsRollback(
        _ request: SwitchFlagRequest,
        in session: ClusterSession
    ) async throws -> Bool {
        let place = try session.settings.requiredEnvironment()
        guard try await session.client.getFlag(request.key, in: place).flag.status == .rolledBack
        else { return false }
        var trial = request
        trial.terms.isDryRun = true
        do throws(BanderaError) {
            _ = try await session.client.call(trial)
        } catch {
            guard error.code == .refused else { throw error }
            Confirmation.show(Table.printable(error.message) + "\n")
        }
        guard Confirmation.ask("Turn it on again?") else { throw CommandFailure.cancelled() }
        return true
    }
}

/// The command `bandera flag off`.
struct FlagOffCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "off",
        abstract: "Turn a flag off: for everybody, or for some users.",
        discussion: """
              bandera flag off dark_mode
              bandera flag off dark_mode --company globex

            The flag keeps its targeting, so 'bandera flag on' brings its users back. Named users stay \
            off until 'bandera flag remove-exception' or 'bandera flag on' names them. In an incident, \
            'bandera flag emergency-rollback' needs no approval.

            JSON fields: summary, and those of 'bandera undo'.
            """
    )

    @OptionGroup var flag: FlagArgument
    @OptionGroup(title: "For whom") var who: RecipientOptions
    @OptionGroup var change: ChangeSetOptions
    @OptionGroup var connection: PlaceOptions

    func run() async throws {
        let key = try self.flag.checked()
        let asked = try self.who.request(turning: key, on: false)
        // The loss is what the command asks for.
        var terms = self.change.terms
        terms.asksBeforeLoss = false
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("turn off", "flag \(key)")
        ) {
            [terms] session in
            try await asked.placed(in: session).submit(in: session, on: terms)
        }
    }
}

/// The command `bandera flag remove-exception`.
struct FlagRemoveExceptionCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove-exception",
        abstract: "End a 'flag off' for some users.",
        discussion: """
              bandera flag remove-exception dark_mode --company globex

            The flag's groups and percentages apply to those users again.

            JSON fields: summary, and those of 'bandera undo'.
            """
    )

    @OptionGroup var flag: FlagArgument
    @OptionGroup(title: "For whom") var who: RecipientOptions
    @OptionGroup var change: ChangeSetOptions
    @OptionGroup var connection: PlaceOptions

    func run() async throws {
        let key = try self.flag.checked()
        let asked = try self.who.request(turning: key, on: false)
        // A node of 0.4.0 ignores `removesException`, and would turn the whole flag off.
        guard asked.namesUsers else {
            throw CommandFailure.usage("name the users of the exception, as in --company globex")
        }
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("remove", "an exception of flag \(key)")
        ) { session in
            var request = try asked.placed(in: session)
            request.removesException = true
            try await request.submit(in: session, on: self.change.terms)
        }
    }
}

extension SwitchFlagRequest {
    fileprivate func placed(in session: ClusterSession) throws(CommandFailure) -> SwitchFlagRequest
    {
        let place = try session.settings.requiredEnvironment()
        var request = self
        (request.organization, request.environment) = (place.organization, place.environment)
        return request
    }
}
