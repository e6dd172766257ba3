internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Changes
internal import Declarative

/// The command `bandera diff`.
struct DiffCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "diff",
        abstract: "Show the changes that 'bandera apply' would make.",
        discussion: """
            Exit status: 0 if there are no changes, 1 if there are changes, 3 if the comparison \
            failed. For 2, 4 and 5 see 'bandera help'.

            JSON fields: changes (action, kind, environment, subject, differences (path, before, after)), \
            and warnings, effects and drift as for 'bandera apply'. Drift does not count as a change.
            """
    )

    @OptionGroup var source: FileOption

    @ArgumentParser.Flag(help: "Print Markdown, for a comment on a pull request.")
    var markdown = false

    @Option(
        help: ArgumentHelp("Compare as 'bandera apply' would with this --at.", valueName: "time")
    )
    var at: String?

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let doing = Texts.cannot("compare", self.source.names)
        try await Comparison.run(self.connection, doing: doing, in: self.markdown ? .table : nil) {
            session in
            var request = try self.source.request(session, self.connection)
            request.comparesOnly = true
            request.terms.isDryRun = true
            request.terms.at = self.at ?? ""
            let answer: ChangeResponse?
            do throws(BanderaError) { answer = try await session.served(request) } catch {
                throw request.failure(error)
            }
            if let answer {
                session.announce(answer.warnings + answer.effects.losses, about: answer.subject)
                return self.result(
                    answer.steps,
                    in: answer.subject,
                    warnings: answer.warnings,
                    effects: answer.effects,
                    drift: answer.drift
                )
            }
            let plan = try await session.plan(request).plan
            let effects = plan.current.effects(of: plan.steps, now: SystemClock.now)
            (plan.forecast + effects.losses).forEach(StandardStreams.warnOnce)
            return self.result(
                plan.steps,
                in: plan.files.merged.subject,
                warnings: plan.forecast + plan.warnings,
                effects: effects,
                drift: plan.drift
            )
        }
    }

    private func result(
        _ steps: [ApplyStep],
        in subject: String,
        warnings: [String],
        effects: [UserEffect],
        drift: [FileDrift]
    ) -> (document: Document, isDifferent: Bool) {
        guard self.markdown else {
            let document = ApplyRendering.comparison(
                steps,
                with: subject,
                warnings: warnings,
                effects: effects,
                drift: drift
            )
            return (document, !steps.isEmpty)
        }
        let notes = warnings + effects.losses + effects.gains.map(\.message)
        let text = ApplyRendering.markdown(steps, with: subject, notes: notes, drift: drift)
        return (Document(text: text, jsonText: "null"), !steps.isEmpty)
    }
}
