internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera undo`.
struct UndoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "undo",
        abstract: "Undo your last change, the last change of a flag, or the change with an ID.",
        discussion: """
            Flags, segments, plans and companies get their earlier values back, all or none. Later \
            changes of other elements stay. Flags that were created are archived. The command fails if \
            the same element was changed again, or a flag was rolled back. Each further \
            'bandera undo' or 'bandera undo KEY' goes one more change back. With --environment, the \
            command skips the changes of other environments, and refuses their IDs.

            JSON fields: state (planned, unchanged, applied, proposed or scheduled), id, revision, at, \
            counts, changes (action, kind, environment, subject, before, after), warnings, effects.
            """
    )

    @Argument(
        help:
            "The ID of a change set or a proposal, the revision of a change, or the key of a flag. See 'bandera audit'.",
        completion: .flags
    )
    var id: String?

    @OptionGroup var owner: OrganizationOption
    @OptionGroup var change: ChangeSetOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let (number, key) = (self.id.flatMap { UInt64($0) }, self.id ?? "")
        let change =
            number.map { "change \($0)" }
            ?? (self.id == nil ? "your last change" : "the last change of \(Table.printable(key))")
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("undo", change),
            limiting: .bulk
        ) { session in
            var request = UndoRequest(
                organization: try self.owner.id(session.settings),
                id: Revision(number ?? 0),
                terms: ChangeTerms(),
                isLast: number == nil
            )
            let isOfFlag = number == nil && self.id != nil
            if isOfFlag || session.typedEnvironment != nil {
                let place = try session.settings.requiredEnvironment()
                request.environment = place.environment
                if isOfFlag {
                    try await self.confirmPlace(of: key, in: session)
                    // An unknown key is an error, and an empty one must not mean any flag.
                    request.flag = try await session.client.getFlag(FlagKey(key), in: place).flag
                        .key.rawValue
                }
            } else if number == nil {
                try await self.checkLastChange(request, in: session)
            }
            try await request.submit(in: session, on: self.change.terms)
        }
    }

    /// Asks a person whose last change was to this flag in another environment than the default one.
    private func confirmPlace(of key: String, in session: ClusterSession) async throws {
        guard session.typedEnvironment == nil, Confirmation.isPossible,
            self.change.terms.asksBeforeLoss
        else { return }
        let usual = try session.settings.requiredEnvironment()
        let last = UndoRequest(
            organization: usual.organization,
            id: .zero,
            terms: ChangeTerms(isDryRun: true),
            isLast: true
        )
        guard let plan = try? await session.client.call(last),
            plan.changes.contains(where: { $0.subject == key }),
            !plan.environments.contains(usual.description)
        else { return }
        guard
            Confirmation.ask(
                "You last changed \(key)\(WriteRendering.place(plan.environments)). Undo its last change in \(usual)?"
            )
        else {
            throw CommandFailure.cancelled(next: "name the environment with -e")
        }
    }

    /// Refuses a last change outside the default environment: the user may mean it, or the last one inside.
    ///
    /// From production, without --profile, released scripts rely on undoing it wherever it was.
    private func checkLastChange(_ request: UndoRequest, in session: ClusterSession) async throws {
        guard let usual = session.settings.environment,
            !usual.isProduction || self.connection.profile != nil
        else { return }
        let others = try await request.plannedEnvironments(in: session, on: self.change.terms)
            .filter { $0 != usual.description }
        guard !others.isEmpty else { return }
        throw CommandFailure(
            .failed,
            "nothing was undone: your last change is\(WriteRendering.place(others)), and your settings select \(usual)",
            next: "name the environment with -e, or the change with its ID"
        )
    }
}
