internal import ArgumentParser
internal import BanderaClient
internal import Flags

/// The options of commands whose changes are recorded in the history.
struct ReasonOptions: ParsableArguments {
    @Option(help: "The reason for the change, recorded in the history.")
    var reason: String = ""

    @OptionGroup var trial: TrialOption

    /// The terms that the options describe.
    var terms: WriteTerms {
        WriteTerms(reason: self.reason, isDryRun: self.trial.isDryRun)
    }
}

/// The option of every command that changes something.
struct TrialOption: ParsableArguments {
    @ArgumentParser.Flag(
        name: .customLong("dry-run"),
        help: "Show what would change, without changing it."
    )
    var isDryRun = false
}

/// The option of commands that ask before users lose a feature.
struct YesOption: ParsableArguments {
    @ArgumentParser.Flag(help: "Do not ask or warn before users lose a feature.")
    var yes = false
}

/// The options of commands that could overwrite somebody else's change.
struct ChangeOptions: ParsableArguments {
    @OptionGroup var why: ReasonOptions

    @Option(
        name: .customLong("if-revision"),
        help: ArgumentHelp(
            "Fail if the object was changed after this revision. With 0, fail if it exists.",
            valueName: "revision"
        )
    )
    var ifRevision: UInt64?

    @ArgumentParser.Flag(
        name: .customLong("propose"),
        help: ArgumentHelp(
            "Propose the change of a flag, a segment, a release, an experiment or an environment: "
                + "it is made when others have approved it. See 'bandera help proposal'."
        )
    )
    var isProposal = false

    @OptionGroup var confirmation: YesOption

    /// The terms that the options describe.
    var terms: WriteTerms {
        var terms = self.why.terms
        terms.asksBeforeLoss = !self.confirmation.yes
        terms.isProposal = self.isProposal
        terms.basedOn = self.ifRevision.map { Revision($0) }
        return terms
    }
}
