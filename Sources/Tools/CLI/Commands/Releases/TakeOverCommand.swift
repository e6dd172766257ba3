internal import ArgumentParser
internal import BanderaClientProtocol
internal import Flags

/// The commands `bandera proposal take-over` and `bandera schedule take-over`.
struct TakeOverCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "take-over",
        abstract: "Take over a proposal or a scheduled change.",
        discussion: """
            A change set in your name replaces it, with the same changes. The time and the reason stay \
            unless you give them; '--at now' removes the time. A change that was proposed needs new approvals.

              JSON fields: as in 'bandera undo'.
            """
    )

    @OptionGroup var replacement: Resubmission

    func run() async throws { try await self.replacement.run() }
}

/// The arguments and the request of the commands that replace a waiting change.
struct Resubmission: ParsableArguments {
    @Argument(help: "The ID of the proposal or the change set.")
    var id: UInt64

    @OptionGroup var owner: OrganizationOption
    @OptionGroup var change: ChangeSetOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let doing = Texts.cannot("replace", "change \(self.id)")
        try await ClusterSession.run(self.connection, doing: doing, limiting: .bulk) { session in
            let request = ResubmitRequest(
                organization: try self.owner.id(session.settings),
                id: Revision(self.id),
                terms: ChangeTerms()
            )
            if session.typedEnvironment != nil {
                let places = try await request.plannedEnvironments(
                    in: session,
                    on: self.change.terms
                )
                try session.checkEnvironment(ofChange: request.id, in: places)
            }
            try await request.submit(in: session, on: self.change.terms)
        }
    }
}
