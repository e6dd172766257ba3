internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol

/// What a person says who removes something with everything in it.
struct RemovalOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The ID of what is removed, once more. Without it, the command asks for it on a terminal.",
            valueName: "id"
        )
    )
    var confirm: String?

    /// Refuses unless the ID was typed twice; a dry run needs no confirmation.
    ///
    /// - Parameter warning: what happens, in a sentence.
    func check(
        _ id: String,
        on terms: CommandTerms,
        _ warning: String
    ) throws(CommandFailure) {
        guard terms.isDryRun || Confirmation.isTyped(id, given: self.confirm, warning) else {
            throw Confirmation.missing(id)
        }
    }
}
