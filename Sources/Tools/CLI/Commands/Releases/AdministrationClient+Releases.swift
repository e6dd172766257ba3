internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaReleases
internal import Flags

extension AdministrationClient {
    /// The newest release of a flag; throws if the flag has none.
    func latestRelease(of key: FlagKey, in environment: EnvironmentID) async throws -> Release {
        let request = ReleasesRequest(
            environment: environment,
            flag: key.rawValue,
            includeFinished: true
        )
        guard let release = try await self.releases(request).releases.first else {
            throw CommandFailure(
                .failed,
                code: .notFound,
                "flag \(key.rawValue) has no releases",
                next:
                    "start one with 'bandera release start \(key.rawValue)'"
            )
        }
        return release
    }
}
