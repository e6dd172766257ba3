internal import BanderaClient
internal import Declarative
internal import Flags

extension Mutation {
    /// Warns about names that look like others in the environment and have other bytes.
    ///
    /// Reads the environment only for names that can have two spellings.
    func warnAboutSpelling(in session: ClusterSession) async {
        let environment = self.environment ?? session.settings.environment
        guard let environment, environment.organization == self.organization,
            let typed = self.command.typed, SpellingIndex.isWorthwhile(typed)
        else { return }
        var state = CurrentState()
        do {
            try await state.load(environment, from: session.client)
        } catch {
            // Who may write an environment may not always read all of it.
            return
        }
        let place = "\(self.kind) \(self.name)"
        let others = self.command.applied(to: state, in: environment).names(in: environment)
        for warning in others.warnings(about: typed, at: place) { StandardStreams.warn(warning) }
    }
}

extension Command {
    /// What the caller has typed, as a document; `nil` for commands without names of their own.
    fileprivate var typed: Value? {
        switch self {
        case .createFlag(_, let definition): definition.document
        case .updateFlag(_, _, let patch): patch.values.document
        case .setOverride(_, _, let override):
            Targeting(overrides: [override]).document
        case .putSegment(_, let definition): definition.document
        case .startRelease(_, _, let plan): plan.document
        case .putCompany(let company): company.document
        default: nil
        }
    }

    /// The state after the command, so that a name that it corrects is no longer there.
    fileprivate func applied(
        to state: CurrentState,
        in environment: EnvironmentID
    ) -> CurrentState {
        var state = state
        switch self {
        case .createFlag(_, let definition):
            state.flags[environment]?[definition.key] = nil
        case .updateFlag(_, let key, let patch):
            guard let flag = state.flags[environment]?[key] else { break }
            state.flags[environment]?[key] = (try? patch.applied(to: flag)) ?? flag
        case .setOverride(_, let key, let override):
            state.flags[environment]?[key]?.targeting.overrides.removeAll {
                $0.level == override.level && $0.subject == override.subject
            }
        case .putSegment(_, let definition): state.segments[environment]?[definition.key] = nil
        default: break
        }
        return state
    }
}
