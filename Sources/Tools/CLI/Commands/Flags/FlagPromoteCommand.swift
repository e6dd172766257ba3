internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera flag promote`.
struct FlagPromoteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract:
            "Bring flags to another environment, with the segments and prerequisites they need.",
        discussion: """
            The definition and the rules are carried. The target keeps enabled, status, rollout, \
            overrides, and the fields that a running release or experiment controls. A flag that is \
            new there is a disabled draft at 0 %.

              bandera flag promote new_search --from acme/staging --to acme/production --dry-run

            JSON fields: state (planned, unchanged, applied, proposed or scheduled), id, revision, at, \
            counts, changes (action, kind, environment, subject, before, after), warnings, effects.
            """
    )

    @Argument(help: ArgumentHelp("The keys of the flags.", valueName: "key"))
    var keys: [String]

    @Option(help: ArgumentHelp("The source, such as acme/staging.", valueName: "environment"))
    var from: String

    @Option(help: ArgumentHelp("The target, such as acme/production.", valueName: "environment"))
    var to: String

    @Option(
        help: ArgumentHelp(
            "Also carry enabled, status, rollout or overrides. Can be repeated, or separated by commas.",
            valueName: "field"
        )
    )
    var include: [String] = []

    @Option(
        help: ArgumentHelp(
            "Leave a field as it is in the target, such as targets. Can be repeated, or separated by commas.",
            valueName: "field"
        )
    )
    var exclude: [String] = []

    @ArgumentParser.Flag(help: "Also replace needed segments that are different in the target.")
    var replaceSegments = false

    @OptionGroup var change: ChangeSetOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let subject = self.keys.count == 1 ? "flag \(self.keys[0])" : "\(self.keys.count) flags"
        let doing = Texts.cannot("promote", subject)
        try await ClusterSession.run(self.connection, doing: doing, limiting: .bulk) { session in
            let (source, target) = try session.settings.environments(self.from, self.to)
            try await PromoteRequest(
                organization: source.organization,
                from: source.environment,
                to: target.environment,
                flags: self.keys,
                include: Self.names(self.include),
                exclude: Self.names(self.exclude),
                replaceSegments: self.replaceSegments,
                terms: ChangeTerms()
            ).submit(in: session, on: self.change.terms)
        }
    }

    private static func names(_ lists: [String]) -> [String] {
        lists.flatMap { $0.split { $0 == "," || $0 == " " } }.map(String.init)
    }
}
