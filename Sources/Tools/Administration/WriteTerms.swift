package import Flags

/// What a write is told beside what to do.
package struct WriteTerms: Hashable, Sendable {
    /// Why, for the history.
    package var reason: String
    /// The revision of the thing that the change is based on; `nil` when that does not matter.
    package var basedOn: Revision?
    /// Judge it and say what it would change, but change nothing.
    package var isDryRun: Bool
    /// Make it when others have approved it.
    package var isProposal: Bool
    /// Whether a new flag's `clientSide` was chosen, so that the environment's default does not apply.
    package var choosesClientSide: Bool
    /// Whether a variation was written as a float, such as `2.0`.
    package var writesFloats = false
    /// The time for which the change is scheduled, as the author wrote it; empty for now.
    package var at = ""
    /// Whether the command line asks before users lose a feature; the cluster is not told.
    package var asksBeforeLoss = false
    /// Whether the command line asks no questions.
    package var isUnattended = false

    /// Terms; by default there are none.
    package init(
        reason: String = "",
        basedOn: Revision? = nil,
        isDryRun: Bool = false,
        isProposal: Bool = false,
        choosesClientSide: Bool = false
    ) {
        self.reason = reason
        self.basedOn = basedOn
        self.isDryRun = isDryRun
        self.isProposal = isProposal
        self.choosesClientSide = choosesClientSide
    }
}
