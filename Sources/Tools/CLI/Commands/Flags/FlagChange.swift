internal import Administration
internal import BanderaClient
internal import Flags

/// Runs a command that changes a flag.
enum FlagChange {
    static func run(
        _ options: ConnectionOptions,
        _ action: String,
        _ key: FlagKey,
        on terms: CommandTerms,
        _ command: (EnvironmentID) throws -> Command
    ) async throws {
        try await Mutation.run(options, doing: Texts.cannot(action, "flag \(key)"), on: terms) {
            session in
            let environment = try session.settings.requiredEnvironment()
            let command = try command(environment)
            return Mutation(action, "flag", key.rawValue, in: environment, command)
        }
    }
}
