/// A change of an organization that release 591e845 does not know.
///
/// One case of `Command` for all of them, so that programs that list its cases keep compiling.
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
