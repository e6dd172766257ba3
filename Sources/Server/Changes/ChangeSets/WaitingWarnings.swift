internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Service

extension FlagStore {
    /// The warning that a start date turns off a flag that serves at `now`.
    func startDateWarnings(about command: Command, now: Timestamp) -> [Phrase] {
        guard case .updateFlag(let environment, let key, let patch) = command,
            case .at(let start)? = patch.start, start > now, patch.enabled != false,
            let flag = self.flag(environment, key)?.flag, flag.isServing,
            flag.rollout > .none || !flag.targeting.rules.isEmpty || !flag.targeting.targets.isEmpty
                || !flag.targeting.overrides.isEmpty,
            flag.start.map({ $0 <= now }) ?? true, flag.end.map({ $0 > now }) ?? true
        else { return [] }
        return [.offUntilStart(key, start.rfc3339)]
    }
}
