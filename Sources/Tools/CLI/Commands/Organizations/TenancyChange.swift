internal import Administration
internal import BanderaClient
internal import Flags

/// Runs a command that changes an organization or something that belongs to it.
enum TenancyChange {
    static func run(
        _ options: ConnectionOptions,
        _ action: String,
        _ kind: String,
        _ id: String,
        on terms: CommandTerms,
        _ make: (ClusterSession) async throws -> (organization: String, command: Command)
    ) async throws {
        try await self.run(
            options,
            action,
            kind,
            id,
            on: terms,
            basedOnReading: { session in
                let (organization, command) = try await make(session)
                return (organization, command, nil)
            }
        )
    }

    /// The same for a command that is based on the current object: `basis` is the revision of the
    /// object, or zero if it does not exist.
    static func run(
        _ options: ConnectionOptions,
        _ action: String,
        _ kind: String,
        _ id: String,
        on terms: CommandTerms,
        basedOnReading make: (ClusterSession) async throws -> (
            organization: String, command: Command, basis: Revision?
        )
    ) async throws {
        let doing = Texts.cannot(action, "\(kind) \(id)")
        try await Mutation.run(options, doing: doing, on: terms) { session in
            do {
                let (organization, command, basis) = try await make(session)
                var mutation = Mutation(action, kind, id, of: organization, command)
                mutation.basis = basis
                if session.format == .table {
                    mutation.places = await session.environments(of: command)
                }
                if case .putEnvironment(let environment) = command {
                    mutation.recordedName = environment.id.environment
                }
                return mutation
            } catch let error as FlagsError {
                throw CommandFailure.usage(error.message)
            }
        }
    }
}
