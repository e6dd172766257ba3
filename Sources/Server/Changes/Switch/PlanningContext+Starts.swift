internal import Advice
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Merging
internal import Service

extension PlanningContext {
    /// Checks the flags that changes turn on for a release or an experiment, as the switch checks its own results.
    func checkStarts(
        in effects: [Effect],
        from before: FlagStore,
        to after: FlagStore
    ) throws(Status) {
        for case .flag(let row) in effects {
            let (place, key) = (row.environment, row.after.key)
            guard row.after.isControlled, row.before?.isControlled == false,
                before.flag(place, key)?.flag.isServing == false,
                let flag = after.flag(place, key)?.flag, let view = after.view(of: place),
                flag.isOn(flag.onVariation)
            else { continue }
            // The off variation can be one of those among which the rollout is split.
            var undivided = flag
            undivided.targeting.weights = []
            do throws(FlagSwitch.Obstacle) {
                _ = try FlagSwitch(rolloutOf: undivided, to: .all).applied(to: undivided)
            } catch {
                let wording = SwitchWording(flag, in: place, FlagSource(view, at: self.now), self)
                throw Status(Refusal(code: .illegalTransition, message: wording.refusal(error)))
            }
        }
    }
}
