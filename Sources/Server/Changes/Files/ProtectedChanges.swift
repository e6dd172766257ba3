internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging
internal import Service

/// Finds the differences of files that would end an "off", reverse a rollback or an undo, or make a scheduled change early.
struct ProtectedChanges: Sendable {
    private let owner: String
    private let source: String
    private let context: PlanningContext
    private var searches: [ChangedObject: FieldSearch] = [:]
    /// By the segment that is stored.
    private var segments: [ChangedObject: SegmentStopSearch] = [:]
    private var bypasses = BypassSearches()
    private var awaited = AwaitedIDs()

    /// Compares differences with the schedules that run later than the request.
    ///
    /// The `revision` of a difference is that of its export: the file's author knows the changes up to it.
    ///
    /// - Parameter ignoringRollout: the flags whose files leave the rollout to others.
    init(
        among differences: [ObjectChange],
        ignoringRollout: Set<ChangedObject> = [],
        of owner: String,
        for request: ApplyRequest,
        in context: PlanningContext
    ) throws(Status) {
        self.owner = owner
        self.source = request.sourceName
        self.context = context
        let removed = Set(differences.filter { $0.after == .null }.map(\.object))
        var archives: [EnvironmentID: [FlagKey: Flag]] = [:]
        // Every caller who can write can also read the history.
        let readable = differences.filter {
            context.caller.authority.permits(
                .readHistory,
                organization: owner,
                environment: $0.object.environment
            )
        }
        let wholes = Set(readable.map(\.object.shown))
        let earlier = ScheduledHistory(
            of: readable.isEmpty
                ? []
                : try context.schedules(
                    before: request.terms,
                    of: owner,
                    restating: FilePlan.source
                ),
            about: wholes,
            in: context
        )
        lazy var switches = context.store.stops(in: owner)
        for change in readable {
            let object = change.object
            let isUnseen = { (set: ChangeSet) in set.revision > change.revision }
            let wanted = ObjectFields(change.after)
            let place = EnvironmentID(organization: owner, environment: object.environment)
            let mustStay = change.keepsStops(for: request, by: context.caller)
            var search = FieldSearch(
                wanted: wanted,
                exported: change.revision,
                isArchived: change.before[Flag.Field.archived.rawValue] == true,
                open: ObjectFields(change.before).written(by: wanted)
            )
            defer { self.searches[object] = search }
            if object.kind == .flag {
                guard let start = earlier.store.flag(place, FlagKey(object.subject)) else {
                    continue
                }
                search.stops = StopSearch(
                    from: start.flag,
                    to: try? FlagDefinition(document: change.after),
                    mustStay: mustStay
                )
                search.stops?.heed(switches[object, default: []].filter(isUnseen))
                for row in earlier.rows(of: object) { search.stops?.take(row) }
                search.scheduled = ScheduledElements(of: start.flag)
                guard let flag = context.store.flag(place, start.flag.key) else { continue }
                search.begin(at: flag.flag)
                if ignoringRollout.contains(object),
                    let file = try? FlagDefinition(document: change.after),
                    !file.audience.clauses.implies(flag.flag.rolloutAudience.clauses)
                {
                    search.widenedShare = flag.flag.rollout
                }
            } else if object.kind == .segment {
                let archived = archives[place] ?? context.store.archive(of: place, after: removed)
                archives[place] = archived
                guard
                    var stops = SegmentStopSearch(
                        of: object.subject,
                        in: place,
                        from: change.before,
                        to: change.after,
                        archived: archived,
                        earlier.store,
                        mustStay: mustStay
                    )
                else { continue }
                stops.heed(
                    context.store.confirmations(of: stops.whole.subject, in: place).filter(isUnseen)
                )
                for row in earlier.rows(of: stops.whole) { stops.take(row) }
                self.segments[object] = stops
            }
        }
        guard !self.searches.isEmpty else { return }
        let time = try ScheduledTime(request.terms.at, of: owner, in: context)?.time
        self.bypasses = BypassSearches(
            among: readable,
            of: owner,
            for: request,
            at: time,
            from: earlier.store,
            in: context
        )
        self.takeSchedules(after: time, about: wholes, from: earlier.store)
    }

    /// Compares the differences with the schedules of some flags and whole segments; `nil` is now.
    ///
    /// - Parameter start: the state at that time; what they only restate of it is not their edit.
    private mutating func takeSchedules(
        after time: Timestamp?,
        about wholes: Set<ChangedObject>,
        from start: FlagStore
    ) {
        var outlook = Outlook(start)
        for stored in self.context.store.schedules(of: self.owner) {
            if let time, let at = stored.set.at, at <= time { continue }
            var parts = Array(stored.parts)
            if stored.isSegmentPatch, wholes.contains(parts[0].object) {
                parts = (outlook.run(parts, of: stored.set) ?? []).compactMap {
                    guard case .segment(let place, let segment) = $0 else { return nil }
                    return ChangePart(.putSegment(place, segment.definition))
                }
            }
            if stored.set.source == FilePlan.source {
                self.awaited.add(stored, about: wholes, in: start)
            }
            for part in parts where self.searches[part.object] != nil {
                for command in part.command.singleChanges {
                    guard let file = self.searches[part.object]?.wanted else { continue }
                    // A new part is no new object, but some IDs of a list.
                    if part.object != part.object.shown, case .putSegment(_, let later) = command,
                        ObjectFields(later.document)[ObjectFields.included]
                            != file[ObjectFields.included]
                    {
                        continue
                    }
                    self.searches[part.object]?.take(
                        start.stating(command, like: file),
                        of: stored.set
                    )
                }
            }
        }
    }

    /// The objects whose history can have a rollback or an undo, each with its last revision.
    private var searched: [(object: ChangedObject, revision: Revision)] {
        let store = self.context.store
        return self.searches.filter { $1.isOpen }.keys.compactMap { object in
            let place = EnvironmentID(organization: self.owner, environment: object.environment)
            return switch object.kind {
            case .organization, .environment: nil
            case .flag:
                store.flag(place, FlagKey(object.subject)).map { (object, $0.flag.revision) }
            case .segment, .plan, .company: (object, store.applied)
            }
        }
    }

    /// The protected differences; without a ledger, only those of schedules.
    func result(reading ledger: Ledger?) throws(Status) -> Protection {
        var searches = self.searches
        try Status.reading { () throws(LedgerError) in
            try ledger?.visitRows(
                of: self.searched,
                in: self.owner,
                limit: ChangeLimits.objectHistoryRowsMax
            ) { object, row in
                searches[object]?.take(row)
                return searches[object]?.isOpen == true
            }
        }
        for object in searches.keys { searches[object]?.finish() }
        try self.dropOvertakenUndos(in: &searches, reading: ledger)
        lazy var records = SourceRecords(of: self.owner, in: self.context.store)
        func sent(_ object: ChangedObject) -> SentElements? {
            let elements = self.source.isEmpty ? nil : records.elements(of: object)
            return elements?.source == self.source ? elements : nil
        }
        let segments = try self.stops(self.segments, reading: ledger, leaving: sent)
        for object in searches.filter({ $1.stops?.found.isEmpty == false }).keys {
            if let elements = sent(object) { searches[object]?.stops?.leave(elements) }
        }
        let passed = try self.stops(self.bypasses.passed, reading: ledger, leaving: sent)
        var exceptions: [ChangedObject: Protection.Exceptions] = [:]
        for (flag, blocks) in self.bypasses.dropped {
            for block in blocks {
                let lists = block.keys.map {
                    passed[ChangedObject(.segment, $0, in: flag.environment)]
                }
                guard let last = lists.compactMap({ $0?.lastAddition }).max() else { continue }
                if let stop = block.stop {
                    searches[flag]?.stops?.keep(stop, for: last)
                } else if let present = self.context.store.flag(
                    EnvironmentID(organization: self.owner, environment: flag.environment),
                    FlagKey(flag.subject)
                )?.flag {
                    exceptions[flag, default: (present, [:])].segments[block.keys[0]] = last
                }
            }
        }
        var causes: DriftCauses = searches.compactMapValues { search in
            let whole = ObjectFields.existence
            if search.isArchived, search.open.contains(whole) { return [whole: .archived] }
            if let cause = search.causes[whole] { return [whole: cause] }
            var causes = search.causes
            // Without both its audience and its groups, a flag would be for everybody.
            if causes[FieldSearch.rules] == nil {
                causes[FieldSearch.rules] = search.storedInRules.compactMap { causes[$0] }.first
            }
            return causes.isEmpty ? nil : causes
        }
        let excepted = exceptions.flatMap { flag, own in
            own.segments.map { (ChangedObject(.segment, $0, in: flag.environment), $1) }
        }
        let needed = (excepted + Self.neededSegments(by: searches, segments)).map {
            ($0, DriftCause.turnedOff($1))
        }
        let stops = self.scheduledStops
        let scheduled = stops.map {
            (ChangedObject(.segment, $0.key, in: $0.flag.environment), DriftCause.scheduled($0.set))
        }
        for (segment, cause) in scheduled + needed {
            guard let file = searches[segment]?.wanted, file[ObjectFields.existence] == nil
            else { continue }
            causes[segment] = [ObjectFields.existence: cause]
        }
        return Protection(
            causes,
            stops: searches.compactMapValues(\.stops),
            segments: segments,
            exceptions: exceptions,
            returning: try self.bypasses.returning.found(
                in: ledger,
                of: self.owner,
                at: self.context.store.applied
            ),
            passed: try Array(passed.values)
                + self.stops(self.bypasses.unseen, reading: ledger, leaving: nil).values,
            lists: self.bypasses.lists.edits,
            scheduled: searches.compactMapValues(\.scheduled),
            awaited: self.awaited,
            laterStops: Dictionary(grouping: stops, by: \.flag).mapValues { $0.map(\.key) },
            doubts: searches.compactMapValues(\.doubt),
            earlyAccess: Set(searches.filter(\.value.hasEarlyAccess).keys)
        )
    }

    /// An undo protects a part of a long list only while nobody has edited any other part.
    private func dropOvertakenUndos(
        in searches: inout [ChangedObject: FieldSearch],
        reading ledger: Ledger?
    ) throws(Status) {
        let name = ObjectFields.included
        let undone = searches.filter { $0.kind == .segment && $1.takenBack[name] != nil }.keys
        for (whole, parts) in Dictionary(grouping: undone, by: \.shown) where parts != [whole] {
            var isLast = true
            try Status.reading { () throws(LedgerError) in
                try ledger?.visitChanges(
                    of: whole,
                    in: self.owner,
                    at: self.context.store.applied,
                    limit: ChangeLimits.objectHistoryRowsMax
                ) { row in
                    isLast = row.source == UndoRequest.source
                    return row.before[name] == row.after[name]
                }
            }
            guard !isLast else { continue }
            for part in parts where searches[part]?.causes[name]?.isSchedule == false {
                searches[part]?.causes[name] = nil
            }
        }
    }

    /// The segments for which schedules will turn flags off.
    private var scheduledStops: [(flag: ChangedObject, key: String, set: Revision)] {
        self.context.store.schedules(of: self.owner).flatMap { stored in
            (stored.set.intent?.exception?.clauses.segmentKeys ?? []).compactMap { key in
                stored.parts.first.map { ($0.object, key, stored.set.id) }
            }
        }
    }

    /// A stop that stays needs its segments, and so does a flag that returns from the archive.
    private static func neededSegments(
        by searches: [ChangedObject: FieldSearch],
        _ segments: [ChangedObject: SegmentStopSearch]
    ) -> [(ChangedObject, Revision)] {
        let named = searches.sorted { $0.key.subject < $1.key.subject }.flatMap { flag, search in
            (search.stops?.segments ?? []).map {
                (ChangedObject(.segment, $0.key, in: flag.environment), $0.revision)
            }
        }
        let idle = segments.values.filter(\.isIdle).flatMap { search in
            search.found.values.map { (search.whole, $0.revision) }
        }
        return idle.sorted { $0.1 < $1.1 } + named
    }

    /// Searches the history of whole segments, in which no ID is new because it has moved to or from a part.
    private func stops(
        _ segments: [ChangedObject: SegmentStopSearch],
        reading ledger: Ledger?,
        leaving sent: ((ChangedObject) -> SentElements?)?
    ) throws(Status) -> [ChangedObject: SegmentStopSearch] {
        var searches = segments.filter { $1.isOpen || !$1.found.isEmpty }
        let wholes = Dictionary(grouping: searches, by: \.value.whole).mapValues { $0.map(\.key) }
        try Status.reading { () throws(LedgerError) in
            for (whole, objects) in wholes {
                try ledger?.visitChanges(
                    of: whole,
                    in: self.owner,
                    at: self.context.store.applied,
                    limit: ChangeLimits.objectHistoryRowsMax
                ) { row in
                    for object in objects { searches[object]?.take(row) }
                    return objects.contains { searches[$0]?.isOpen == true }
                }
            }
        }
        guard let sent else { return searches }
        for (whole, objects) in wholes
        where objects.contains(where: { searches[$0]?.found.isEmpty == false }) {
            let elements = sent(whole)
            for object in objects { searches[object]?.leave(elements) }
        }
        return searches
    }

    /// The `result`, read on another thread.
    func result(in service: ServiceContext) async throws(Status) -> Protection {
        guard !self.searches.isEmpty else { return Protection() }
        return try await service.records(of: self.owner) { ledger throws(Status) in
            try self.result(reading: ledger)
        }
    }
}
