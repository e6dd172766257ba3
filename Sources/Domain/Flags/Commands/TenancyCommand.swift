/// A command that affects an organization and was added after release 591e845.
///
/// These commands share one case of `Command`, so adding one does not break exhaustive switches.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct TenancyCommand: Hashable, Sendable {
    package let kind: Kind

    package init(kind: Kind) { self.kind = kind }

    static func summary(
        ofDecideProposal _: EnvironmentID,
        _ id: Revision,
        _ isApproved: Bool
    ) -> CommandSummary {
        (isApproved ? "approve" : "reject", "proposal", id.description)
    }
}
