internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import Declarative
internal import FlagStore
internal import Flags

/// The differences that files must not write.
struct Protection: Sendable {
    /// A difference that only a source could decide.
    enum Doubt: Sendable {
        /// A schedule will create the object with other values in some fields.
        case created(by: Revision, at: Timestamp, fields: [String])
        /// The files write lists whose last change was a rollback or an undo.
        case takenBack(Revision, fields: [String])
    }

    /// The stored version of a flag, and the blocklists that it has negated, each with the last revision that has added to it.
    typealias Exceptions = (present: Flag, segments: [String: Revision])

    private let doubts: [ChangedObject: Doubt]
    /// The flags whose audience is a group that somebody has added, and no limit for the share of the files.
    let earlyAccess: Set<ChangedObject>
    /// The fields and overrides that stay as a whole.
    private(set) var causes: DriftCauses
    private var stops: [ChangedObject: StopSearch]
    /// By the segment that is stored.
    private var segments: [ChangedObject: SegmentStopSearch]
    /// By the flags that need them after the files.
    private let exceptions: [ChangedObject: Exceptions]
    /// By their segments.
    private let returning: [ChangedObject: ReturningIDs.Found]
    /// Those for the entries that stay in their segments.
    private let passed: [SegmentStopSearch]
    /// The scheduled edits of the segments that a flag can pass.
    private let lists: [ChangedObject: [ScheduledIDs]]
    /// The schedules of each flag's lists.
    private var scheduled: [ChangedObject: ScheduledElements]
    private(set) var awaited: AwaitedIDs
    /// For each flag, the segments for which schedules will turn it off.
    private let laterStops: [ChangedObject: [String]]

    init(
        _ causes: DriftCauses = [:],
        stops: [ChangedObject: StopSearch] = [:],
        segments: [ChangedObject: SegmentStopSearch] = [:],
        exceptions: [ChangedObject: Exceptions] = [:],
        returning: [ChangedObject: ReturningIDs.Found] = [:],
        passed: [SegmentStopSearch] = [],
        lists: [ChangedObject: [ScheduledIDs]] = [:],
        scheduled: [ChangedObject: ScheduledElements] = [:],
        awaited: AwaitedIDs = AwaitedIDs(),
        laterStops: [ChangedObject: [String]] = [:],
        doubts: [ChangedObject: Doubt] = [:],
        earlyAccess: Set<ChangedObject> = []
    ) {
        (self.awaited, self.doubts, self.earlyAccess) = (awaited, doubts, earlyAccess)
        (self.exceptions, self.returning) = (exceptions, returning)
        (self.passed, self.lists) = (passed.filter { !$0.found.isEmpty }, lists)
        (self.causes, self.scheduled, self.laterStops) = (causes, scheduled, laterStops)
        // An object that is left out has no other drift.
        self.stops = stops.filter {
            !$1.found.isEmpty && causes[$0]?[ObjectFields.existence] == nil
        }
        self.segments = segments.filter {
            !$1.found.isEmpty && causes[$1.whole]?[ObjectFields.existence] == nil
        }
        self.causes = self.adding { !$0.isInList }
    }

    /// The lists in which some differences make an edit that is scheduled.
    func scheduledEdits(in differences: [ObjectChange]) -> DriftCauses {
        var early: DriftCauses = [:]
        for change in differences where self.causes[change.object]?[ObjectFields.existence] == nil {
            var causes = self.awaited.causes(of: change)
            if let scheduled = self.scheduled[change.object],
                var flag = try? FlagDefinition(document: change.after)
            {
                causes = scheduled.leave(in: &flag)
            }
            early[change.object] = causes.isEmpty ? nil : causes
        }
        return early
    }

    /// The causes of some differences for a caller who can only leave whole lists.
    func wholeCauses(of differences: [ObjectChange]) -> DriftCauses {
        let lists = self.segments.mapValues { search in
            Dictionary(
                uniqueKeysWithValues: search.found.map {
                    ($0.list.rawValue, DriftCause.turnedOff($1.revision))
                }
            )
        }
        return self.adding(\.isInList).adding(lists).adding(self.exceptions.mapValues(Self.causes))
            .adding(self.scheduledEdits(in: differences))
    }

    /// The warnings about the differences that only a source could decide, if files write some objects.
    func warnings(aboutWriting objects: @autoclosure () -> Set<ChangedObject>) -> [String] {
        guard !self.doubts.isEmpty else { return [] }
        let written = objects()
        let warnings = self.doubts.compactMap { object, doubt -> Phrase? in
            switch doubt {
            case .created(let set, let at, let fields):
                guard object == object.shown else { return nil }
                return .createsOtherwise(
                    set,
                    object.phrase(naming: fields),
                    at.rfc3339,
                    Phrase.cancelCommand(set)
                )
            case .takenBack(let revision, let fields):
                guard written.contains(object.shown) else { return nil }
                return .writesTakenBack(object.shown.phrase(naming: fields), revision)
            }
        }
        return Set(warnings.map(\.english)).sorted()
    }

    /// The differences that would end an "off", by the object that people see.
    var offs: DriftCauses {
        var offs = self.stops.mapValues { $0.causes { _ in true } }
        for search in self.segments.values {
            for (edit, found) in search.found {
                let name = edit.list.rawValue
                if offs[search.whole]?[name]?.isLater(than: found.revision) == true { continue }
                offs[search.whole, default: [:]][name] = .turnedOff(found.revision)
            }
        }
        return offs.adding(self.causes)
    }

    /// The rest beside a source, which knows its schedules, and removes only its own segments.
    func leaving(to source: SourceMerge) -> Protection {
        var rest = self
        rest.scheduled = self.scheduled.filter { !source.known.contains($0.key) }
        rest.awaited.remove(source.known)
        rest.segments = self.segments.filter {
            [nil, .merged].contains(source.causes[$1.whole]?[ObjectFields.existence])
        }
        return rest
    }

    /// The refusal of edits after which a flag passes the stops of a segment or a rule; `nil` if there is none.
    func failure(of edits: @autoclosure () -> [EnvironmentEdit]) -> FileFailure? {
        let searches = self.segments.values + self.passed
        let rules = StoppedRules(
            made: self.stops.mapValues { ($0.rules.map(\.rule), $0.other) }.filter {
                !$1.rules.isEmpty
            },
            scheduled: self.laterStops
        )
        let hasLists = !searches.isEmpty || !self.lists.isEmpty
        guard hasLists || !rules.isEmpty, case let all = edits() else { return nil }
        return BypassedStops(in: hasLists ? all : []).failure(for: searches, scheduled: self.lists)
            ?? all.lazy.compactMap(rules.failure).first
    }

    /// Gives a segment the IDs and rules that keep a flag from somebody, and leaves out its removed pilots and scheduled edits; returns the causes of those differences.
    func amend(_ segment: inout SegmentDefinition, in environment: String) -> [String: DriftCause] {
        var causes = self.awaited.leave(in: &segment, of: environment)
        if let (ids, revision) = self.returning[
            ChangedObject(.segment, segment.key, in: environment)
        ],
            segment.included.contains(where: { ids.contains(.string($0)) })
        {
            segment.included.removeAll { ids.contains(.string($0)) }
            causes[ObjectFields.included] = .turnedOff(revision)
        }
        guard !self.segments.isEmpty else { return causes }
        let searches = ([segment.key] + segment.partKeys).compactMap {
            self.segments[ChangedObject(.segment, $0, in: environment)]
        }
        return segment.keep(searches.filter { [key = segment.key] in $0.whole.subject == key })
            .mapValues(DriftCause.turnedOff).merging(causes) { stop, _ in stop }
    }

    /// Gives a flag the stops of its lists and leaves out their scheduled edits; returns the causes of those differences.
    ///
    /// - Parameters:
    ///   - kept: the fields that it has from the cluster because they are drift.
    ///   - ignored: those that the file leaves to others.
    func amend(
        _ flag: inout FlagDefinition,
        of object: ChangedObject,
        kept: FieldSet<Flag.Field>,
        ignored: FieldSet<Flag.Field>
    ) -> [String: DriftCause] {
        guard let search = self.stops[object] else {
            return self.scheduled[object]?.leave(in: &flag) ?? [:]
        }
        let stated = Flag(unstored: flag)
        let given = stated.stops
        search.removeNewLocks(from: &flag)
        flag.keep(
            Set(search.found.keys),
            of: search.present,
            against: search.other,
            kept: kept,
            ignored: ignored
        )
        // A schedule of the same files has these stops too.
        let scheduled = self.scheduled[object]?.leave(in: &flag) ?? [:]
        return search.causes { $0.isInList && given[$0] == nil }.merging(scheduled) { $1 }
            .merging(search.causes(ofOverridesOf: stated, lackingIn: flag)) { $1 }
    }

    /// The same for a flag whose lists were merged, and can lack a stop only where both sides have changed one element.
    func amend(merged flag: inout FlagDefinition, of object: ChangedObject) -> [String: DriftCause]
    {
        guard let search = self.stops[object] else { return [:] }
        let merged = Flag(unstored: flag)
        let given = merged.stops
        let causes = search.causes { $0.isInList && given[$0] == nil }
        search.removeNewLocks(from: &flag)
        if !causes.isEmpty {
            flag.keep(Set(search.found.keys), of: search.present, against: merged, kept: [])
        }
        return causes.merging(search.causes(ofOverridesOf: merged, lackingIn: flag)) { $1 }
    }

    /// Gives a flag an exception for each blocklist that its rules no longer negate, and returns the causes of that difference.
    func addExceptions(
        to flag: inout FlagDefinition,
        of object: ChangedObject
    ) -> [String: DriftCause] {
        guard var own = self.exceptions[object] else { return [:] }
        // Drift or a schedule can have kept the rules.
        guard flag.targeting.rules != own.present.targeting.rules else { return [:] }
        let named = Set(flag.targeting.segmentKeys)
        own.segments = own.segments.filter { !named.contains($0.key) }
        let isAdded = flag.except(segments: own.segments.keys.sorted(), replacing: own.present)
        return isAdded ? Self.causes(of: own) : [:]
    }

    private static func causes(of exceptions: Exceptions) -> [String: DriftCause] {
        exceptions.segments.values.max().map { [Flag.Field.rules.rawValue: .turnedOff($0)] } ?? [:]
    }

    private func adding(_ isCounted: (FlagStop) -> Bool) -> DriftCauses {
        let stopped = self.stops.mapValues { $0.causes(of: isCounted) }.filter { !$1.isEmpty }
        return self.causes.adding(stopped)
    }
}

extension StopSearch {
    /// No order puts a stop before a lock, so the place of a new one that would pass a stop stays as it is.
    fileprivate func removeNewLocks(from flag: inout FlagDefinition) {
        let (stated, known) = (Flag(unstored: flag), Set(self.present.targeting.overrides))
        lazy var stops = StopIndex(self)
        flag.targeting.overrides = flag.targeting.overrides.compactMap { lock in
            guard lock.isLocked, stated.isOn(lock.variation), !known.contains(lock),
                stops.revision(against: lock) != nil
            else { return lock }
            return known.first { $0.level == lock.level && $0.subject == lock.subject }
        }
    }

    /// The overrides that give a flag to somebody, and that the stops have kept out of the result.
    fileprivate func causes(
        ofOverridesOf stated: Flag,
        lackingIn result: FlagDefinition
    ) -> [String: DriftCause] {
        let kept = Set(Flag(unstored: result).allOverrides)
        var causes: [String: DriftCause] = [:]
        lazy var stops = StopIndex(self)
        for lost in stated.allOverrides where stated.isOn(lost.variation) && !kept.contains(lost) {
            causes[ObjectFields.name(lost.level, lost.subject)] =
                stops.revision(against: lost).map(DriftCause.turnedOff)
        }
        return causes
    }

    /// The places of some stops, each with the revision of its last.
    fileprivate func causes(of isCounted: (FlagStop) -> Bool) -> [String: DriftCause] {
        let origins = self.found.filter { isCounted($0.key) }.values
        return Dictionary(origins.map { ($0.name, $0.revision) }, uniquingKeysWith: max)
            .mapValues(DriftCause.turnedOff)
    }
}
