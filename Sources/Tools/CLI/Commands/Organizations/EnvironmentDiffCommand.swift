internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera environment diff`.
struct EnvironmentDiffCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "diff",
        abstract: "Show the flags and segments that differ between two environments.",
        discussion: """
            '-' marks objects that only the first environment has, and '+' those that only the second has.

            Exit status: 0 if there are no differences, 1 if there are differences, 3 if the \
            comparison failed. For 2, 4 and 5 see 'bandera help'.

            JSON fields: changes (kind, subject, differences (path, before, after)).
            """
    )

    @Argument(help: "The first environment, such as acme/staging.", completion: .environments)
    var first: String

    @Argument(help: "The second environment, such as acme/production.", completion: .environments)
    var second: String

    @Option(
        name: .customLong("flag"),
        help: ArgumentHelp("Compare only this flag. Can be repeated.", valueName: "key")
    )
    var flags: [String] = []

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let doing = Texts.cannot("compare", "\(self.first) with \(self.second)")
        try await Comparison.run(self.connection, doing: doing) { session in
            let (first, second) = try session.settings.environments(self.first, self.second)
            var request = CompareRequest(environment: first, other: second.environment)
            request.flags = self.flags
            var differences: [Difference] = []
            while true {
                let page = try await session.client.call(request)
                differences += page.differences.map(\.difference)
                guard page.hasMore, let last = page.differences.last else { break }
                (request.after, request.atLeast) = ("\(last.kind)/\(last.subject)", page.revision)
            }
            let document = DifferenceRendering.document(differences)
            guard !differences.isEmpty else { return (document, false) }
            let lines = differences.map {
                $0.before == .null && !session.settings.isWide
                    ? DifferenceRendering.line($0) : DifferenceRendering.lines($0)
            }
            let text = (["\(first) -> \(second)"] + lines).joined(separator: "\n")
            return (Document(text: text, jsonText: document.json), true)
        }
    }
}

extension ConnectionSettings {
    /// Two environments of one organization, which either of them or --environment can name.
    func environments(
        _ first: String,
        _ second: String
    ) throws(CommandFailure) -> (EnvironmentID, EnvironmentID) {
        let named = [first, second].first { $0.contains("/") }?.prefix { $0 != "/" }
        guard let organization = named.map(String.init) ?? self.environment?.organization else {
            throw .setting(
                Texts.noOrganization,
                next: "name the environments in full, such as acme/staging"
            )
        }
        func place(_ text: String) throws(CommandFailure) -> EnvironmentID {
            do throws(FlagsError) {
                return try EnvironmentID(
                    parsing: text.contains("/") ? text : "\(organization)/\(text)"
                )
            } catch {
                throw .usage(error.message)
            }
        }
        let pair = (try place(first), try place(second))
        guard pair.0.organization == pair.1.organization else {
            throw .usage("\(pair.0) and \(pair.1) belong to different organizations")
        }
        return pair
    }
}
