internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera events keep`.
struct EventsKeepCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "keep",
        abstract: "Show or set whether an environment keeps raw events, and for how long.",
        discussion:
            "Without options, it shows the settings. JSON fields: days, hash_users, storage, readers."
    )

    @Option(help: "For how many days events are kept; 0 turns that off.")
    var days: UInt32?

    @ArgumentParser.Flag(
        name: .customLong("hash-users"),
        inversion: .prefixedNo,
        help: "Whether user IDs are stored as keyed hashes."
    )
    var hashesUsers: Bool?

    @Option(
        help: ArgumentHelp(
            "The least role that may list and export the events; viewer at first.",
            valueName: "role"
        )
    )
    var readers: String?

    @ArgumentParser.Flag(
        help: "Confirm a change that deletes events: fewer days, or other hashing."
    )
    var discard = false

    @OptionGroup var why: ReasonOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("set", "the keeping of events")
        ) { session in
            let environment = try session.settings.requiredEnvironment()
            guard self.days != nil || self.hashesUsers != nil || self.readers != nil else {
                let present = try await session.client.call(
                    EventSettingsRequest(environment: environment)
                )
                return session.answer(EventRendering.document(present, of: environment))
            }
            let request = PutEventSettingsRequest(
                environment: environment,
                days: self.days,
                hashesUsers: self.hashesUsers,
                discards: self.discard,
                reason: self.why.reason,
                isDryRun: self.why.trial.isDryRun,
                readers: self.readers ?? ""
            )
            let response = try await session.client.call(request)
            var document = WriteRendering.document(request.document(of: response))
            if !request.isDryRun {
                let settings = try await session.client.call(
                    EventSettingsRequest(environment: environment, atLeast: response.revision)
                )
                document = Document(
                    text: EventRendering.document(settings, of: environment).text,
                    jsonText: document.json
                )
            }
            session.answer(document)
        }
    }
}

/// The command `bandera events erase`.
struct EventsEraseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "erase",
        abstract: "Erase the raw events of users or companies in all environments.",
        discussion: "This cannot be undone. Their later events are kept again."
    )

    @Argument(help: ArgumentHelp("Up to 100 targeting keys.", valueName: "user"))
    var users: [String] = []

    @Option(
        name: .customLong("company"),
        help: ArgumentHelp(
            "A company whose events are erased; repeat it for up to 100.",
            valueName: "name"
        )
    )
    var companies: [String] = []

    @OptionGroup var owner: OrganizationOption
    @OptionGroup var why: ReasonOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        guard !self.users.isEmpty || !self.companies.isEmpty else {
            throw CommandFailure.usage("name a user, or a company with --company")
        }
        try await ClusterSession.run(self.connection, doing: Texts.cannot("erase", "events")) {
            session in
            let request = EraseEventsRequest(
                organization: try self.owner.id(session.settings),
                users: self.users,
                reason: self.why.reason,
                isDryRun: self.why.trial.isDryRun,
                companies: self.companies
            )
            // A node of version 0.3 would erase only the users, and confirm it.
            if !self.users.isEmpty, !self.companies.isEmpty {
                _ = try await session.client.call(
                    EraseEventsRequest(
                        organization: request.organization,
                        reason: request.reason,
                        isDryRun: true,
                        companies: self.companies
                    )
                )
            }
            let response = try await session.client.call(request)
            response.warnings.forEach(StandardStreams.warn)
            let answer = request.document(of: response)
            let subjects = [
                (self.users.count, "user", "users"), (self.companies.count, "company", "companies"),
            ]
            .filter { $0.0 > 0 }.map { "\($0) \($0 == 1 ? $1 : $2)" }.joined(separator: " and ")
            let verb = request.isDryRun ? "Would erase" : "Erased"
            session.answer(
                Document(
                    text:
                        "\(verb) any events of \(subjects) in all environments of \(request.organization).",
                    json: answer
                )
            )
        }
    }
}
