internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera undo`.
struct UndoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "undo",
        abstract: "Undo your last change, or the change with an ID.",
        discussion: """
            Flags, segments, plans and companies get their earlier values back, all or none. Later \
            changes of other fields stay. Flags that were created are archived. The command fails if \
            the same fields were changed again, or a flag was rolled back.

            JSON fields: state (planned, unchanged, applied, proposed or scheduled), id, revision, at, \
            counts, changes (action, kind, environment, subject, before, after), warnings, effects.
            """
    )

    @Argument(
        help:
            "The ID of a change set or a proposal, or the revision of a change. See 'bandera audit'."
    )
    var id: UInt64?

    @OptionGroup var owner: OrganizationOption
    @OptionGroup var change: ChangeSetOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let doing = Texts.cannot("undo", self.id.map { "change \($0)" } ?? "your last change")
        try await ClusterSession.run(self.connection, doing: doing, limiting: .bulk) { session in
            try await UndoRequest(
                organization: try self.owner.id(session.settings),
                id: Revision(self.id ?? 0),
                terms: ChangeTerms(),
                isLast: self.id == nil
            ).submit(in: session, on: self.change.terms)
        }
    }
}
