internal import BanderaReleases
internal import FlagStore
internal import Flags

/// Consecutive steps of a release that one sentence describes.
private struct Stretch {
    let before: Flag
    let after: Flag
    /// The number of its last step, from 1.
    let number: Int
    /// The holds that must pass before that step.
    let milliseconds: Int64
    /// Whether a person must act before it.
    let needsPerson: Bool
    let narrows: Bool

    func dating(_ text: Phrase, _ kind: ChangeImpact.Note.Kind, isExact: Bool) -> Phrase {
        var text = Phrase.atReleaseStep(text, self.number)
        // Confirmations compare the losses, so their text must not change with time.
        guard kind != .loss else { return text }
        if !isExact { text = .withRollout(text, self.after.rollout) }
        guard !self.needsPerson else { return .afterStepApproval(text) }
        let unit: Int64 = self.milliseconds < 600_000 ? 1_000 : 60_000
        guard let hold = HoldText.text(milliseconds: self.milliseconds / unit * unit) else {
            return .withoutStepApproval(text)
        }
        return .withoutStepApproval(Phrase.afterHolds(text, hold))
    }
}

extension ChangeImpact {
    /// Adds the effects of the steps that a running release has yet to begin, on its flag and on `dependents`.
    ///
    /// - Parameter time: the time of the state that has the release.
    mutating func addLaterSteps(
        of release: Release,
        at time: Timestamp,
        movesGroups: Bool,
        dependents: [FlagKey],
        in source: FlagSource
    ) {
        guard release.state == .running, let flag = source.flag(release.flag) else { return }
        let dependents = Array(dependents.filter { $0 != release.flag }.prefix(Self.flagsMax))
        let stretches = release.stretches(from: flag, at: time, movesGroups: movesGroups)
        for keys in [[release.flag], dependents] where !keys.isEmpty {
            // Only a flag that requires an off variation can lose users while the release grows.
            let hasOpposite = keys.filter { $0 != release.flag }.contains { key in
                (source.flag(key)?.targeting.prerequisites ?? []).contains {
                    $0.variations.contains(source.flag($0.flag)?.offVariation ?? "")
                }
            }
            for stretch in stretches {
                var seen: Set<FlagKey> = []
                let impacts = FlagImpact.all(
                    of: keys,
                    from: source.replacing(stretch.before),
                    to: source.replacing(stretch.after),
                    steps: Self.stepsMax / stretches.count
                ).filter { seen.insert($0.flag).inserted }
                let notes = impacts.flatMap { impact in
                    let cause = impact.flag == release.flag ? nil : Phrase.flag(release.flag)
                    let isExact = impact.reach?.after == .percentage(stretch.after.rollout)
                    var undated = impact
                    undated.from = nil
                    undated.until = nil
                    undated.rollouts = []
                    if impact.loss == .possibly, !stretch.narrows, !hasOpposite {
                        undated.loss = .nobody
                    }
                    return undated.notes(through: cause) {
                        stretch.dating($0, $1, isExact: isExact || cause != nil)
                    }
                }
                self.add(notes)
                if stretch.number == stretches.last?.number {
                    self.eventualGains += impacts.filter { $0.gain != .nobody }
                }
                self.addTargeting(openedBy: impacts, in: source)
            }
        }
    }
}

extension Release {
    /// Joins the later steps that widen the release, up to the first approval and after it.
    fileprivate func stretches(from flag: Flag, at time: Timestamp, movesGroups: Bool) -> [Stretch]
    {
        let gate = self.gate(evaluations: self.evaluationsBefore)
        var needsPerson = gate.approvalsMissing > 0
        var start = gate.opening(from: time)
        var flag = flag
        var stretches: [Stretch] = []
        for (index, step) in self.plan.steps.enumerated().dropFirst(Int(self.step) + 1) {
            defer {
                needsPerson = needsPerson || step.approvalsNeeded > 0
                start = start.advanced(by: step.holdMilliseconds)
                start = self.plan.hours(after: index)?.opening(from: start) ?? start
            }
            var before = flag
            StepEffect(step, of: self.plan).apply(to: &flag, movesGroups: movesGroups)
            guard flag != before else { continue }
            let narrows =
                flag.rollout < before.rollout
                || before.rolloutAudience.extends(flag.rolloutAudience)
            if let last = stretches.last, !narrows, !last.narrows, last.needsPerson == needsPerson {
                before = stretches.removeLast().before
            }
            stretches.append(
                Stretch(
                    before: before,
                    after: flag,
                    number: index + 1,
                    milliseconds: start.milliseconds(since: time),
                    needsPerson: needsPerson,
                    narrows: narrows
                )
            )
        }
        return stretches
    }
}
