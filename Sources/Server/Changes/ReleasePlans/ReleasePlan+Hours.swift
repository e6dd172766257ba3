internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Service
internal import TimeZones

extension ReleasePlan {
    /// The plan with the name and the offsets of its time zone, which the state machine cannot look up.
    func resolvingHours(
        of organization: String,
        in store: FlagStore,
        node: NodeProfile
    ) throws(Status) -> ReleasePlan {
        var plan = self
        plan.utcOffsets = []
        guard !self.hours.isEmpty else { return plan }
        var name: String
        do throws(FlagsError) {
            name = try WorkingHours(text: self.hours).zone
        } catch {
            throw .invalid(error.phrase)
        }
        if name.isEmpty {
            let own = store.organization(organization)?.timeZone ?? ""
            name = own.isEmpty ? TimeZoneRules.utc.name : own
            plan.hours += " " + name
        }
        guard name != TimeZoneRules.utc.name else { return plan }
        guard let zone = node.timeZone(name) else { throw .invalid(.unknownZoneOfHours(name)) }
        plan.utcOffsets = zone.offsets(from: store.time)
        return plan
    }
}

extension TimeZoneRules {
    /// The offset at `start`, and its changes in the following years.
    fileprivate func offsets(from start: Timestamp) -> [UtcOffset] {
        func minutes(_ time: Int64) -> Int64 {
            self.offsetSeconds(at: Timestamp(milliseconds: time)) / 60
        }
        var offsets = [
            UtcOffset(since: Timestamp(milliseconds: 0), minutes: minutes(start.milliseconds))
        ]
        for day in 0..<FlagsLimits.utcOffsetDays {
            var before = start.milliseconds + day * 86_400_000
            var after = before + 86_400_000
            guard minutes(before) != minutes(after) else { continue }
            while after - before > 1 {
                let middle = (before + after) / 2
                if minutes(middle) == minutes(before) { before = middle } else { after = middle }
            }
            offsets.append(
                UtcOffset(since: Timestamp(milliseconds: after), minutes: minutes(after))
            )
        }
        return offsets
    }
}
