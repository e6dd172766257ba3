internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The options of commands whose changes are recorded in the history.
struct ReasonOptions: ParsableArguments {
    @Option(help: "The reason for the change, recorded in the history.")
    var reason: String = ""

    @OptionGroup var trial: TrialOption

    /// The terms that the options describe.
    var terms: CommandTerms {
        CommandTerms(ChangeTerms(reason: self.reason, isDryRun: self.trial.isDryRun))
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

/// The option of commands that could overwrite somebody else's change.
struct RevisionOption: ParsableArguments {
    @Option(
        name: .customLong("if-revision"),
        help: ArgumentHelp(
            "Fail if the object was changed after this revision. With 0, fail if it exists.",
            valueName: "revision"
        )
    )
    var ifRevision: UInt64?

    var revision: Revision? { self.ifRevision.map { Revision($0) } }
}

/// The options of changes that can wait for approvals or for a time.
struct WaitingOptions: ParsableArguments {
    @ArgumentParser.Flag(
        name: .customLong("propose"),
        help: ArgumentHelp(
            "Propose the change: it is made when others have approved it. See 'bandera help proposal'."
        )
    )
    var isProposal = false

    @Option(
        help: ArgumentHelp(
            "Make the change at this time, such as '2027-03-01 09:00' in the organization's time "
                + "zone, or after a duration, such as 2h. See 'bandera help schedule'.",
            valueName: "time"
        )
    )
    var at: String?

    /// An unset variable in a script must not make the change at once.
    func validate() throws {
        guard self.at?.allSatisfy(\.isWhitespace) == true else { return }
        throw ValidationError("--at needs a time, such as '2027-03-01 09:00'")
    }
}

/// The options of commands that change several objects as one.
struct ChangeSetOptions: ParsableArguments {
    @OptionGroup var why: ReasonOptions
    @OptionGroup var waiting: WaitingOptions
    @OptionGroup var confirmation: YesOption

    /// The terms that the options describe.
    var terms: CommandTerms { CommandTerms(self.why, self.confirmation, self.waiting) }
}

/// The options of commands that change one object, and can be proposed or scheduled.
struct ChangeOptions: ParsableArguments {
    @OptionGroup var why: ReasonOptions
    @OptionGroup var basis: RevisionOption
    @OptionGroup var waiting: WaitingOptions
    @OptionGroup var confirmation: YesOption

    /// The terms that the options describe.
    var terms: CommandTerms {
        var terms = CommandTerms(self.why, self.confirmation, self.waiting)
        terms.basedOn = self.basis.revision
        return terms
    }
}

/// The options of commands that change one object, always at once.
struct ImmediateChangeOptions: ParsableArguments {
    @OptionGroup var why: ReasonOptions
    @OptionGroup var basis: RevisionOption

    /// Earlier releases offered it; the cluster refuses it, and says why.
    @ArgumentParser.Flag(name: .customLong("propose"), help: .private)
    var isProposal = false

    @OptionGroup var confirmation: YesOption

    /// The terms that the options describe.
    var terms: CommandTerms {
        var terms = CommandTerms(self.why, self.confirmation, nil)
        (terms.isProposal, terms.basedOn) = (self.isProposal, self.basis.revision)
        return terms
    }
}

extension CommandTerms {
    fileprivate init(_ why: ReasonOptions, _ confirmation: YesOption, _ waiting: WaitingOptions?) {
        self = why.terms
        (self.asksBeforeLoss, self.isUnattended) = (!confirmation.yes, confirmation.yes)
        self.isProposal = waiting?.isProposal ?? false
        self.at = waiting?.at ?? ""
    }
}
