extension DrillRecording {
    /// The time in which a greedy tenant had one load.
    package struct GreedyRun: Sendable {
        let load: GreedyLoad
        let time: ClosedRange<UInt64>
        let requests: Int

        /// - Parameter requests: the number of those that succeeded.
        package init(_ load: GreedyLoad, during time: ClosedRange<UInt64>, requests: Int) {
            (self.load, self.time, self.requests) = (load, time, requests)
        }
    }

    /// The rollbacks beside each greedy load, compared with those before the first fault.
    ///
    /// A load without a successful request or without a rollback has no row.
    package var rollbackWaits: [DrillReport.RollbackWait] {
        let idle = self.waits { $0.upperBound < self.injectedAt ?? .max }
        return self.greedyRuns.compactMap { run in
            let loaded = self.waits { $0.overlaps(run.time) }
            guard run.requests > 0, let idleMax = idle.last, let max = loaded.last else {
                return nil
            }
            let (idleMedian, median) = (idle[idle.count / 2], loaded[loaded.count / 2])
            return DrillReport.RollbackWait(
                load: run.load,
                requests: run.requests,
                rollbacks: loaded.count,
                idleMedian: idleMedian,
                idleMax: idleMax,
                median: median,
                max: max,
                medianRatio: median / idleMedian,
                maxRatio: max / idleMax
            )
        }
    }

    /// The most by which a load has delayed the slowest rollback; `nil` unless every load was measured.
    ///
    /// A median would hide a stall: only one rollback waits for it.
    var rollbackDelay: Double? {
        let waits = self.rollbackWaits
        guard waits.count == self.greedyRuns.count else { return nil }
        return waits.map { max(0, $0.max - $0.idleMax) }.max()
    }

    /// Milliseconds in ascending order, none of them zero.
    private func waits(where isCounted: (ClosedRange<UInt64>) -> Bool) -> [Double] {
        self.rollbacks.filter(isCounted)
            .map { max(0.01, Self.milliseconds($0.upperBound - $0.lowerBound)) }.sorted()
    }
}
