internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera flag diff`.
struct FlagDiffCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "diff",
        abstract: "Compare two revisions of a flag.",
        discussion: """
            'bandera flag history KEY' shows the revisions.

            Exit status: 0 if there are no differences, 1 if there are differences, 3 if the \
            comparison failed. For 2, 4 and 5 see 'bandera help'.

            JSON fields: changes (kind, subject, differences (path, before, after)).
            """
    )

    @OptionGroup var flag: FlagArgument

    @Argument(help: ArgumentHelp("The earlier revision.", valueName: "revision"))
    var from: UInt64

    @Argument(
        help: ArgumentHelp("The later revision (default: the current one).", valueName: "revision")
    )
    var to: UInt64?

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        try await Comparison.run(self.connection, doing: Texts.cannot("compare", "flag \(key)")) {
            session in
            let environment = try session.settings.requiredEnvironment()
            var documents: [Value] = []
            for revision in [self.from, self.to ?? 0] {
                let found = try await session.client.getFlag(
                    key,
                    in: environment,
                    asOf: Revision(revision)
                )
                documents.append(found.flag.document)
            }
            let difference = Difference(
                kind: "flag",
                subject: key.rawValue,
                before: documents[0],
                after: documents[1]
            )
            let differences = [difference].filter { !$0.isEmpty }
            return (DifferenceRendering.document(differences), !differences.isEmpty)
        }
    }
}
