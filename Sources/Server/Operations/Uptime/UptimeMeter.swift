/// Finds the outages of the cluster and of its regions, without a periodic entry in the log.
///
/// Every node tracks the last time at which it knew that the cluster could commit. An outage begins at
/// the latest such time of any node, and ends when a leader commits again; that leader records it.
/// Performs no I/O, and reads no clock.
package struct UptimeMeter: Sendable {
    /// The last time at which the cluster is known to have been up; 0 if there is none.
    private var lastUp: Int64
    private var isUp = false
    /// The term of `lastUp`; `nil` if that is from before the start of the process.
    private var term: UInt64?
    /// The latest time in which this node knew of no working leader.
    private var gap: Range<Int64> = 0..<0
    /// Whether the replicated record is of a leader that has counted `gap`.
    private var isRecorded = true
    /// The cluster's time minus the monotonic clock.
    private var clockOffset: Int64 = 0

    /// While leading: the record as it should be, and whether it has counted `gap`.
    private var draft: UptimeRecord?
    private var isCounted = false
    /// By the monotonic clock; `nil` while there is nothing to write.
    private var writeAt: Int64?
    private var lastCurrent: [String: Int64] = [:]

    /// - Parameter lastUp: the `durableTime` of the previous process.
    package init(lastUp: Int64 = 0) { self.lastUp = lastUp }

    /// The time that the node keeps on its disk: until then, every outage is recorded.
    package var durableTime: Int64 { self.isRecorded ? self.lastUp : self.gap.lowerBound }

    /// The start of this node's latest gap, which it tells the leader.
    package var outageStart: Int64 { self.isUp ? self.gap.lowerBound : self.durableTime }

    /// The outage that goes on, or that has just ended, as far as this node knows.
    package func unrecordedOutage(at now: Int64) -> Range<Int64>? {
        guard self.isUp else { return min(self.durableTime, now)..<now }
        return self.isRecorded ? nil : self.gap
    }

    /// Takes an observation, and returns the record that this node is to write, if any.
    package mutating func observe(_ seen: UptimeObservation, stored: UptimeRecord?) -> UptimeRecord?
    {
        self.followClock(seen)
        self.followLeader(seen)
        if !seen.isLeading || self.draft?.term != seen.term { self.draft = nil }
        if let stored, stored.term == self.term,
            !seen.isLeading || self.isCounted && stored == self.draft
        {
            self.isRecorded = true
        }
        guard seen.isLeading, self.isUp, seen.now - self.gap.upperBound >= UptimeLimits.settling
        else { return nil }
        var draft = self.draft ?? stored ?? UptimeRecord(since: self.gap.upperBound)
        if !self.isCounted {
            self.countGap(in: &draft, seen)
            self.writeAt = seen.elapsed
        }
        self.noteRegions(in: &draft, seen)
        if (seen.now - draft.cluster.through).magnitude >= UptimeLimits.checkpoint {
            draft.cluster.through = self.lastUp
        }
        self.draft = draft
        self.writeAt =
            draft == stored ? nil : self.writeAt ?? seen.elapsed + UptimeLimits.writeDelay
        guard let due = self.writeAt, due <= seen.elapsed else { return nil }
        self.writeAt = seen.elapsed + UptimeLimits.writeDelay
        self.draft?.trim(now: seen.now)
        return self.draft
    }

    /// A correction of the cluster's time is no outage.
    private mutating func followClock(_ seen: UptimeObservation) {
        let offset = seen.now - seen.elapsed
        let jump = self.term == nil ? 0 : offset - self.clockOffset
        self.clockOffset = offset
        guard jump != 0 else { return }
        self.lastUp += jump
        self.gap = self.gap.lowerBound + jump..<self.gap.upperBound + jump
    }

    private mutating func followLeader(_ seen: UptimeObservation) {
        guard let silence = seen.silence, silence <= UptimeLimits.silenceMax else {
            self.isUp = false
            return
        }
        let evidence = seen.now - silence
        if seen.term != self.term || evidence - self.lastUp > UptimeLimits.silenceMax {
            // A leader that fails before it has recorded an outage does not end that outage.
            self.gap = min(self.durableTime, seen.now)..<seen.now
            self.term = seen.term
            self.isRecorded = false
            self.isCounted = false
        }
        self.lastUp = evidence
        self.isUp = true
    }

    private mutating func countGap(in record: inout UptimeRecord, _ seen: UptimeObservation) {
        let end = self.gap.upperBound
        // This node may have been away while the others worked.
        let known = seen.outageStarts.filter { $0 <= end }.max() ?? 0
        record.trim(now: seen.now)
        let start = min(end, max(self.gap.lowerBound, known, record.cluster.through))
        record.count(outageFrom: start, to: end)
        record.leaders.append(UptimeRecord.Leader(node: seen.node, since: end, outage: end - start))
        record.term = seen.term
        self.isCounted = true
        self.lastCurrent = [:]
    }

    private mutating func noteRegions(in record: inout UptimeRecord, _ seen: UptimeObservation) {
        record.regions = record.regions.filter { seen.regions[$0.key] != nil }
        for (name, silence) in seen.regions.sorted(by: { $0.key < $1.key }) {
            if let silence { self.lastCurrent[name] = seen.now - silence }
            record.note(
                region: name,
                isCurrent: silence != nil,
                lastCurrent: self.lastCurrent[name] ?? self.gap.upperBound,
                now: seen.now
            )
        }
    }
}
