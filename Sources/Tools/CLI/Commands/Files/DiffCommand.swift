internal import ArgumentParser
internal import BanderaClient

/// The command `bandera diff`.
struct DiffCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "diff",
        abstract: "Show the changes that 'bandera apply' would make.",
        discussion: """
            Exit status: 0 if there are no changes, 1 if there are changes, 3 if the comparison \
            failed. For 2, 4 and 5 see 'bandera help'.

            JSON fields: changes (kind, subject, differences (path, before, after)).
            """
    )

    @OptionGroup var source: FileOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let doing = Texts.cannot("compare", self.source.names)
        try await Comparison.run(self.connection, doing: doing) { session in
            let plan = try await self.source.plan(session, self.connection)
            return (
                ApplyRendering.comparison(plan.steps, with: plan.desired.subject),
                !plan.steps.isEmpty
            )
        }
    }
}
