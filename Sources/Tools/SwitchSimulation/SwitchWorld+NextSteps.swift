internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import Flags

/// The faults of a stored form that no value shows until the next change.
extension SwitchWorld {
    /// Ends the override of a company after an exception, which then holds as if it had come second.
    func checkHiddenRows(
        under exception: SwitchCommand,
        from start: SwitchWorld,
        among crowd: Crowd
    ) -> String? {
        guard !exception.request.isOn, exception.ids(of: "company").isEmpty,
            let hiding = start.flag?.targeting.overrides.first(where: { $0.level == .company })
        else { return nil }
        let removal = Command.removeOverride(
            Self.place,
            Self.key,
            .company,
            subject: hiding.subject
        )
        var (late, early) = (self, start)
        guard (try? [late.apply([removal]), early.apply([removal])]) != nil,
            (try? early.run(exception.request)) != nil,
            let after = late.flag, let expected = early.flag
        else { return nil }
        return SwitchLaws(from: expected, to: after, among: crowd).naming(
            crowd.holders(of: after).subtracting(crowd.holders(of: expected))
                .intersection(exception.members ?? []),
            "the end of the override of \(hiding.subject) passed the exception"
        )
    }
}

extension [SwitchWorld] {
    /// The order of two `on`, after which these worlds are, does not decide whom the slider or a release by region reaches afterwards.
    func checkNextSteps(
        after first: SwitchCommand,
        _ second: SwitchCommand,
        among crowd: Crowd
    ) -> String? {
        // A later group replaces those that it covers, and one at 0 % is named to be the rollout's.
        guard let one = first.members, let other = second.members,
            !one.isSubset(of: other), !other.isSubset(of: one),
            Swift.min(first.share, second.share) > .none,
            let share = RolloutPercentage(thousandths: 40_000)
        else {
            return nil
        }
        // At 100 %, nothing tells a segment or a condition that was raised from one that is a pilot.
        if [first, second].contains(where: { $0.share == .all && !$0.request.condition.isEmpty }) {
            return nil
        }
        var (patch, step) = (FlagPatch(), ReleaseStep(rollout: share, holdMilliseconds: 60_000))
        (patch.rollout, step.regions) = (share, ["MX"])
        let (place, key) = (SwitchWorld.place, SwitchWorld.key)
        let steps: KeyValuePairs<String, Command> = [
            "the slider": .updateFlag(place, key, patch),
            "a release in MX": .startRelease(place, key, ReleasePlan(steps: [step])),
        ]
        return steps.lazy.compactMap { name, command -> String? in
            let flags = self.compactMap { world -> Flag? in
                var world = world
                return (try? world.apply([command])) == nil ? nil : world.flag
            }
            guard flags.count == 2 else { return nil }
            return SwitchLaws(from: flags[0], to: flags[1], among: crowd).naming(
                crowd.holders(of: flags[0]).symmetricDifference(crowd.holders(of: flags[1])),
                "law 5: \(name) differs if '\(second.text)' comes first"
            )
        }.first
    }
}
