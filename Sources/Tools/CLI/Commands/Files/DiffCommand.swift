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

            JSON fields: changes (action, kind, environment, subject, differences (path, before, after)).
            """
    )

    @OptionGroup var source: FileOption

    @ArgumentParser.Flag(help: "Print Markdown, for a comment on a pull request.")
    var markdown = false

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let doing = Texts.cannot("compare", self.source.names)
        try await Comparison.run(self.connection, doing: doing, in: self.markdown ? .table : nil) {
            session in
            let plan = try await self.source.plan(session, self.connection)
            let (steps, subject) = (plan.steps, plan.desired.subject)
            guard self.markdown else {
                return (ApplyRendering.comparison(steps, with: subject), !steps.isEmpty)
            }
            let effects = plan.current.effects(of: steps, now: SystemClock.now)
            let notes = plan.warnings + effects.losses
            let text = ApplyRendering.markdown(steps, with: subject, notes: notes)
            return (Document(text: text, jsonText: "null"), !steps.isEmpty)
        }
    }
}
