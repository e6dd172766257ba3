internal import Administration
internal import Advice
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The option `--turn-on` of the commands that start a release or an experiment.
struct TurnOnOption: ParsableArguments {
    @ArgumentParser.Flag(help: "Also turn the flag on, in the same change or proposal.")
    var turnOn = false

    /// The request that turns the flag on and starts; `nil` if the start suffices.
    func request(
        for start: Command,
        of key: FlagKey,
        on terms: CommandTerms,
        _ session: ClusterSession
    ) async throws -> ChangeRequest? {
        guard self.turnOn else { return nil }
        let place = try session.settings.requiredEnvironment()
        let flag = try await session.client.getFlag(key, in: place).flag
        return FlagPatch(turningOn: flag, for: start).map {
            ChangeRequest([.updateFlag(place, key, $0), start], of: place.organization, on: terms)
        }
    }
}
