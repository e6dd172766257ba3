internal import FlagStore
package import Flags

/// Finds the changes that led to a flag, newest first; it may omit the oldest ones.
package typealias FlagHistory = (Flag) -> AnySequence<HistoryRow>

extension EnvironmentView {
    /// The steps for finding out whether one flag is constant.
    static let constantStepsMax = 5_000

    /// The variation whose value every user gets, and since when at the latest.
    ///
    /// `nil` if the value may depend on the user, and for a flag that has not begun or is being released.
    /// With a `history`, edits that kept the value do not reset the time.
    package func constant(
        of flag: Flag,
        now: Timestamp,
        history: @escaping FlagHistory = { _ in AnySequence([]) }
    ) -> (variation: Variation, since: Timestamp)? {
        guard var constant = self.constantSinceEdit(of: flag, now: now, history) else { return nil }
        guard constant.since == flag.updatedAt else { return constant }
        for row in history(flag) {
            guard constant.since == row.time, let before = row.before, before.phase == nil,
                let earlier = self.constantSinceEdit(of: before, now: row.time, history),
                earlier.variation.value == constant.variation.value, earlier.since <= row.time
            else { break }
            constant.since = earlier.since
        }
        return constant
    }

    private func constantSinceEdit(
        of flag: Flag,
        now: Timestamp,
        _ history: @escaping FlagHistory
    ) -> (variation: Variation, since: Timestamp)? {
        guard flag.status != .draft, !flag.isArchived, flag.release == nil, !flag.isEarly(at: now)
        else { return nil }
        // A prerequisite or a segment resets the time only if the result depends on it. So they are
        // taken into account one by one, from the earliest change on.
        let space = UserSpace(steps: Self.constantStepsMax)
        var since = flag.settled(at: now)
        while true {
            var next: Timestamp?
            let outcomes = space.settled {
                let evaluator = FlagOutcomes(of: FlagSource(self, at: now), in: space)
                evaluator.isKnown = { dependency in
                    guard let time = self.settled(dependency, at: now, history) else {
                        return false
                    }
                    if time > since { next = min(next ?? time, time) }
                    return time <= since
                }
                return evaluator.outcomes(of: flag)
            }
            guard !space.diagram.isExhausted else { return nil }
            let variation: Variation? = space.diagram.fold(outcomes) {
                FlagOutcomes.Outcome.variation($0, of: flag)
            } branch: { _, edges in
                let first = edges[0].summary
                return edges.allSatisfy { $0.summary?.value == first?.value } ? first : nil
            }
            if let variation { return (variation, since) }
            guard let next else { return nil }
            since = next
        }
    }

    /// The last change of a dependency; `nil` if it is going to change by itself.
    private func settled(
        _ dependency: SegmentUser,
        at now: Timestamp,
        _ history: FlagHistory
    ) -> Timestamp? {
        switch dependency {
        case .segment(let key): return self.compiledSegment(key)?.segment.updatedAt
        case .flag(let key):
            guard let flag = self.compiledFlag(FlagKey(key))?.flag, flag.release == nil,
                flag.phase == nil, max(flag.start ?? now, flag.end ?? now) <= now
            else { return nil }
            let edits = history(flag).prefix { row in
                row.before.map(row.after.changes)?.isDisjoint(with: Flag.evaluatedFields)
                    == true
            }
            return (Array(edits).last?.before ?? flag).settled(at: now)
        }
    }
}

extension Flag {
    /// The last change, or the last date that has passed and had an effect.
    fileprivate func settled(at now: Timestamp) -> Timestamp {
        let end = self.isServing && self.hasEnded(at: now) ? self.end : nil
        return max(self.updatedAt, self.start ?? self.updatedAt, end ?? self.updatedAt)
    }
}
