internal import Administration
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
                code: .notFound,
                "there is no experiment\(id.map { " \($0)" } ?? "") of flag \(key) in \(environment)",
                next: "'bandera experiment list --finished' lists the experiments"
            )
        }
        return found
    }

    /// A warning if the flag of a running experiment is disabled or paused, and can be read.
    func flagWarning(for experiment: Experiment, in language: Language = .english) async -> String?
    {
        guard experiment.isRunning, !experiment.isRelease,
            let flag = try? await self.getFlag(experiment.flag, in: experiment.environment).flag
        else { return nil }
        return ExperimentWarnings.notServing(flag, in: language)
    }
}
