package import Flags

extension WriteRequest {
    /// The single write of a command; it cannot wait for the time of the terms.
    package init(_ command: Command, on terms: ChangeTerms) {
        self.init(
            command: command,
            reason: terms.reason,
            basedOn: terms.basedOn,
            isDryRun: terms.isDryRun,
            isProposal: terms.isProposal
        )
    }
}
