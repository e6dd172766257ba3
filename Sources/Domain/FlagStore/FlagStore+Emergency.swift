internal import BanderaReleases
internal import Flags

extension FlagStore {
    /// Takes a flag away from everybody, whatever state it is in, and raises an alert.
    ///
    /// Done even when the flag is off already: whoever asks wants to know that it is off
    /// everywhere.
    mutating func rollBack(
        _ key: FlagKey,
        in environment: EnvironmentID,
        message: String? = nil,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let movesGroups = self.rules.movesGroups
        // Nothing that changed meanwhile is a reason to wait.
        let row = try self.change(key, in: environment, stamp.withoutBase, reason: stamp.reason) {
            (previous) in
            var flag = previous
            flag.enabled = false
            if movesGroups { flag.moveRollout(to: .none) } else { flag.rollout = .none }
            flag.status = .rolledBack
            flag.release = nil
            return (flag, .emergencyRollback)
        }
        guard let row else { return [] }
        return [.flag(row)] + self.followRelease(of: row, ending: .rolledBack, alerts: false, stamp)
            + self.raise(
                .emergencyRollback,
                of: row,
                message ?? Alert.message(rollingBack: key, in: environment, stamp),
                stamp
            )
    }
}
