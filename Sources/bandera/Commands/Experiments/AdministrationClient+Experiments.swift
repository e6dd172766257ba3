internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

extension AdministrationClient {
    /// An experiment or guarded release of a flag, with its result; without `id`, the newest.
    func experiment(
        _ id: Revision? = nil,
        of key: FlagKey,
        in environment: EnvironmentID
    ) async throws -> Experiment {
        let request = ExperimentsRequest(
            environment: environment,
            flag: key.rawValue,
            includeFinished: true,
            after: id.map { Revision($0.rawValue &+ 1) } ?? .zero
        )
        guard let found = try await self.call(request).experiments.first,
            id == nil || found.id == id
        else {
            throw CommandFailure(
                .failed,
                "there is no experiment\(id.map { " \($0)" } ?? "") of flag \(key) in \(environment)",
                next: "'bandera experiment list --finished' lists the experiments"
            )
        }
        return found
    }
}
