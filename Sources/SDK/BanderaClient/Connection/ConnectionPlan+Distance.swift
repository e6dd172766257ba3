/// How a client that is not at home finds the nearest node.
///
/// A measurement costs a node a handshake, so there are few: none while nothing can be clearly nearer,
/// one of each node every few minutes, and a quick series only to confirm a move.
extension ConnectionPlan {
    /// The node to move to: the nearest of those that are clearly nearer than `current`.
    func nearerCandidate(than current: Candidate, _ now: Moment) -> Candidate? {
        let others = self.candidates.filter { self.isAlternative($0, to: current) }
        // One move, instead of one for each node that is measured.
        let isUndecided = others.contains { candidate in
            candidate.lastProbe == Moment(.min) && self.isWorthProbing(candidate)
                || candidate.distance.isBeingConfirmed
                    && candidate.distance.mayBeNearer(than: current.distance)
        }
        guard !isUndecided else { return nil }
        return others.filter { candidate in
            candidate.distance.isNearer(than: current.distance)
                && (candidate.failures == 0 || self.isStable(candidate, now))
        }.min(by: self.isPreferred)
    }

    /// The index of the candidate to measure next, and when.
    func nextMeasurement(from current: Candidate) -> (index: Int, moment: Moment)? {
        guard current.distance.exceeds(0) else { return nil }
        let hasRival = self.candidates.contains { candidate in
            self.isAlternative(candidate, to: current)
                && candidate.distance.mayBeNearer(than: current.distance)
        }
        return self.candidates.indices.compactMap { index -> (index: Int, moment: Moment)? in
            let candidate = self.candidates[index]
            let isCurrent = candidate.order == current.order
            let isWanted =
                isCurrent
                ? hasRival && !current.distance.isConfirmed
                : self.isAlternative(candidate, to: current) && self.isWorthProbing(candidate)
            guard isWanted else { return nil }
            let pause = self.pause(of: candidate, from: current) * candidate.pausePercent / 100
            return (index, max(candidate.lastProbe + pause, candidate.notBefore))
        }.min { $0.moment < $1.moment }
    }

    /// The milliseconds between two measurements of a node.
    private func pause(of candidate: Candidate, from current: Candidate) -> Int64 {
        let interval = min(self.settings.homeProbeInterval, ClientLimits.remeasureMilliseconds)
        if candidate.order == current.order
            || candidate.distance.mayBeNearer(than: current.distance)
        {
            return candidate.distance.isBeingConfirmed ? interval / 4 : interval
        }
        return candidate.distance.shortest == nil
            ? ClientLimits.topologyIntervalMilliseconds : ClientLimits.remeasureMilliseconds
    }

    private func isAlternative(_ candidate: Candidate, to current: Candidate) -> Bool {
        candidate.order != current.order && !self.isHome(candidate) && !candidate.isReportedLagging
    }

    /// A node that the cluster misses is only looked for if it was reached before.
    private func isWorthProbing(_ candidate: Candidate) -> Bool {
        candidate.isReportedHealthy || candidate.distance.shortest != nil
    }
}
