internal import BanderaReleases
package import Flags

extension FlagPatch {
    /// Sets the fields that turn a flag on or off; turning on also activates a draft or a paused flag.
    package mutating func turn(on isOn: Bool) {
        self.enabled = isOn
        if isOn { self.status = .active }
    }

    /// The change that turns a flag on for a release or an experiment, which then says who gets it; `nil` if it is on.
    package init?(turningOn flag: Flag, for start: Command) {
        guard !flag.enabled || flag.status != .active else { return nil }
        self.init()
        self.turn(on: true)
        // A first step without a percentage keeps that of the flag.
        if case .startRelease(_, _, let plan) = start, plan.steps.first?.rollout == nil { return }
        self.rollout = RolloutPercentage.none
    }
}

extension FlagDefinition {
    /// Turns a new flag on as the switch would: for its users, or for everybody if it has none.
    package mutating func turnOn() {
        var flag = Flag(unstored: self)
        if flag.rollout == .none, !flag.isForAnybody { flag.moveRollout(to: .all) }
        (self.enabled, self.status) = (true, .active)
        (self.rollout, self.targeting) = (flag.rollout, flag.targeting)
    }
}
