internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera flag stale`.
struct FlagStaleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stale",
        abstract: "List flags that are probably no longer needed.",
        discussion: """
            A flag is listed if its --temporary-until date has passed, or if all users have had \
            the same variation for a long time. To remove such a flag, delete it from your code \
            first, then archive it. 'bandera flag removal-list' shows the files and lines.

            JSON fields: revision, flags (key, owner, temporary_until, variation, unchanged_since, \
            code_references, ends_at).
            """
    )

    @OptionGroup var age: StaleAgeOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await ClusterSession.run(self.connection, doing: Texts.cannot("list", "stale flags")) {
            session in
            let environment = try session.settings.requiredEnvironment()
            let found = try await session.client.portions(
                StaleFlagsRequest(environment: environment, days: self.age.days)
            )
            session.answer(Self.document(found))
        }
    }

    static func document(_ found: StaleFlagsResponse) -> Document {
        let table = Table(
            [.words("KEY"), .words("OWNER"), .words("REFERENCES"), .words("REASON")],
            rows: found.flags.map { flag in
                let references = flag.codeReferences?.description ?? "never scanned"
                return [flag.key.rawValue, flag.owner, references, Self.reason(flag)]
            }
        )
        return Document(table: table, json: found)
    }

    private static func reason(_ flag: StaleFlag) -> String {
        var reasons: [String] = []
        if let end = flag.temporaryUntil { reasons.append("temporary until \(end.rfc3339)") }
        if let since = flag.unchangedSince {
            reasons.append("all users have had \(flag.variation) since \(since.rfc3339)")
        }
        if let end = flag.endsAt { reasons.append("scheduled to end at \(end.rfc3339)") }
        return reasons.joined(separator: "; ")
    }
}

/// The age from which an unchanged flag is stale.
struct StaleAgeOption: ParsableArguments {
    @Option(help: "The number of days that all users must have had the same variation.")
    var days: UInt32 = 30
}
