internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Service
internal import TimeZones

/// The time of a schedule, written as a date or as a duration from now.
struct ScheduledTime {
    let time: Timestamp
    /// The milliseconds by which a repeated request can miss the time of the first; 0 for a date.
    private let tolerance: Int64

    /// Reads a text, and refuses a time that has passed or is too far ahead; `nil` for an empty text.
    init?(_ text: String, of organization: String, in context: PlanningContext) throws(Status) {
        guard !text.isEmpty else { return nil }
        let zone = try context.zone(of: organization)
        let now = context.now
        let time: Timestamp
        var duration: Int64 = 0
        do throws(FlagsError) {
            if text.first?.isNumber == true, text.last?.isLetter == true, !text.contains("-") {
                duration = try HoldText.milliseconds(text)
                let exact = min(now.advanced(by: duration), FlagsLimits.timestampMax)
                time = duration == 0 ? exact : exact.advanced(by: 999).wholeSeconds
            } else {
                time = try WrittenTime(parsing: text).onlyMoment(in: zone)
            }
        } catch {
            throw .invalid(error.phrase)
        }
        try Status.refusing { () throws(Refusal) in
            try FlagStore.checkScheduling(time, now: now) { moment in
                moment == time && duration > 0 ? text : zone.text(moment.wholeSeconds)
            }
        }
        self.time = time
        self.tolerance = min(duration / 10, ChangeLimits.repeatedScheduleMillisecondsMax)
    }

    /// Whether the author and the time of a set allow that it is from the same request.
    func mayRepeat(_ set: ChangeSet, by caller: Caller) -> Bool {
        guard let at = set.at, set.author == caller.actor else { return false }
        return (0...self.tolerance).contains(self.time.milliseconds(since: at))
    }

    /// The state that parts start from at this time; a repeated request does not build on itself.
    func outlook(
        for parts: [ChangePart],
        of organization: String,
        in context: PlanningContext
    ) throws(Status) -> Outlook {
        let earlier = context.store.schedules(of: organization, until: self.time).filter {
            !self.mayRepeat($0.set, by: context.caller) || !$0.has(parts)
        }
        return try context.outlook(after: earlier, for: parts.filter(\.isAllowed))
    }

    /// The time of the caller's waiting set with the same parts, if this request repeats it; otherwise its own.
    func time(
        repeating parts: [ChangePart],
        of organization: String,
        in context: PlanningContext
    ) -> Timestamp {
        guard self.tolerance > 0 else { return self.time }
        let earlier = context.store.changeSets(of: organization).first { set in
            guard set.isWaiting, set.conflict == nil, set.count == parts.count,
                self.mayRepeat(set, by: context.caller),
                let stored = context.store.changeSet(set.id, of: organization)
            else { return false }
            return stored.parts.elementsEqual(parts) { $0.command == $1.command }
        }
        return earlier?.at ?? self.time
    }
}

extension StoredChangeSet {
    /// Whether it was made from some parts.
    func has(_ parts: [ChangePart]) -> Bool {
        self.parts.elementsEqual(parts) { old, new in
            // The plan completes the definition of a new flag.
            guard case .createFlag = old.command, case .createFlag = new.command else {
                return old.command == new.command
            }
            return old.object == new.object
        }
    }
}

extension Timestamp {
    fileprivate var wholeSeconds: Timestamp { self.advanced(by: -(self.milliseconds % 1_000)) }
}
