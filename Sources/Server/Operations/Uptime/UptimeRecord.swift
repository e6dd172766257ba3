/// The replicated history of outages; times are milliseconds since 1970.
package struct UptimeRecord: Equatable, Sendable {
    /// The downtime of the cluster or of a region.
    struct Track: Equatable, Sendable {
        /// The start of measuring.
        var since: Int64
        /// The end of the time that is counted, so that none is counted twice.
        var through: Int64
        /// Whether it has been down since `through`.
        var isDown = false
        /// Downtime by day since 1970, in UTC.
        var days: [Int64: Int64] = [:]

        /// Counts the part of an outage that is not counted yet.
        mutating func count(from start: Int64, to end: Int64) {
            let day = UptimeLimits.day
            var start = max(start, self.through, end - UptimeLimits.keptDays * day)
            while start < end {
                let next = min(end, (start / day + 1) * day)
                self.days[start / day, default: 0] += next - start
                start = next
            }
            self.through = max(self.through, end)
        }

        /// Forgets old days, and the future that a wrong clock has left.
        mutating func trim(to days: Int64, now: Int64) {
            let today = now / UptimeLimits.day
            self.days = self.days.filter { (today - days...today).contains($0.key) }
            (self.since, self.through) = (min(self.since, now), min(self.through, now))
        }
    }

    /// The time of one leader.
    struct Leader: Equatable, Sendable {
        let node: UInt64
        let since: Int64
        /// The length of the outage before it.
        let outage: Int64
    }

    /// The term of the leader that wrote it.
    package var term: UInt64 = 0
    var cluster: Track
    var regions: [String: Track] = [:]
    /// Oldest first.
    var leaders: [Leader] = []

    init(since: Int64) { self.cluster = Track(since: since, through: since) }

    /// Counts an outage of the cluster, in which no region can confirm that its flags are current.
    mutating func count(outageFrom start: Int64, to end: Int64) {
        self.cluster.count(from: start, to: end)
        for (name, track) in self.regions where !track.isDown {
            self.regions[name]?.count(from: start, to: end)
        }
    }

    /// Notes the state of a region.
    ///
    /// - Parameter lastCurrent: the last time at which it was seen with current flags.
    mutating func note(region name: String, isCurrent: Bool, lastCurrent: Int64, now: Int64) {
        guard var track = self.regions[name] else {
            if isCurrent, self.regions.count < UptimeLimits.regionsMax {
                self.regions[name] = Track(since: now, through: now)
            }
            return
        }
        guard track.isDown == isCurrent else { return }
        if isCurrent {
            track.count(from: track.through, to: now)
        } else {
            track.through = max(track.through, lastCurrent)
        }
        track.isDown = !isCurrent
        self.regions[name] = track
    }

    /// Keeps the size bounded.
    mutating func trim(now: Int64) {
        self.cluster.trim(to: UptimeLimits.keptDays, now: now)
        for name in self.regions.keys {
            self.regions[name]?.trim(to: UptimeLimits.recentDays, now: now)
        }
        self.leaders = self.leaders.filter { $0.since <= now }.suffix(UptimeLimits.leadersMax)
    }
}
