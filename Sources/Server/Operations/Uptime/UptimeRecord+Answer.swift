package import BanderaClientProtocol
internal import Flags

extension UptimeRecord {
    /// The uptime in the whole days between two times, by default the last 30 days and today.
    ///
    /// - Parameter unrecorded: an outage that the answering node sees, and the record lacks.
    /// - Returns: `nil` if nothing was measured in the period.
    package func uptime(
        from: Int64? = nil,
        to: Int64? = nil,
        now: Int64,
        unrecorded: Range<Int64>? = nil
    ) -> Uptime? {
        let day = UptimeLimits.day
        let recent = (now / day - UptimeLimits.recentDays) * day
        let start = max(0, from ?? recent) / day * day
        let end = min(now, (max(0, min(to ?? now, now)) + day - 1) / day * day)
        var record = self
        if let unrecorded {
            record.count(outageFrom: unrecorded.lowerBound, to: unrecorded.upperBound)
        }
        let kept = (now / day - UptimeLimits.keptDays) * day
        guard let cluster = record.cluster.share(from: max(start, kept), to: end, now: now) else {
            return nil
        }
        let regions = record.regions.sorted { $0.key < $1.key }.compactMap { name, track in
            track.share(from: max(start, recent), to: end, now: now).map {
                RegionUptime(region: name, current: $0)
            }
        }
        let first = self.leaders.lastIndex { $0.since <= start } ?? 0
        return Uptime(
            cluster: cluster,
            isPartial: cluster.since.milliseconds > start,
            regions: regions,
            leaders: self.leaders[first...].filter { $0.since < end }.map {
                Leadership(
                    node: $0.node,
                    since: Timestamp(milliseconds: $0.since),
                    outageMilliseconds: $0.outage
                )
            }
        )
    }
}

extension UptimeRecord.Track {
    fileprivate func share(from start: Int64, to end: Int64, now: Int64) -> UptimeShare? {
        let since = max(start, self.since)
        guard since < end else { return nil }
        var track = self
        if self.isDown { track.count(from: self.through, to: now) }
        let days = since / UptimeLimits.day...(end - 1) / UptimeLimits.day
        let length = end - since
        let down = min(length, track.days.filter { days.contains($0.key) }.values.reduce(0, +))
        return UptimeShare(
            since: Timestamp(milliseconds: since),
            until: Timestamp(milliseconds: end),
            downMilliseconds: down,
            percent: Double((length - down) * 100_000 / length) / 1_000
        )
    }
}
