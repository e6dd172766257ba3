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
    private var searches: [ChangedObject: Search] = [:]
    /// By the segment that is stored.
    private var segments: [ChangedObject: SegmentStopSearch] = [:]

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
        for change in differences {
            let object = change.object
            // Every caller who can write can also read the history.
            guard
                context.caller.authority.permits(
                    .readHistory,
                    organization: owner,
                    environment: object.environment
                )
            else { continue }
            let wanted = ObjectFields(change.after)
            let place = EnvironmentID(organization: owner, environment: object.environment)
            let mustStay = change.keepsStops(for: request, by: context.caller)
            var search = Search(
                wanted: wanted,
                exported: change.revision,
                isArchived: change.before[Flag.Field.archived.rawValue] == true,
                open: ObjectFields(change.before).written(by: wanted)
            )
            if object.kind == .flag, let flag = context.store.flag(place, FlagKey(object.subject)) {
                search.replacesGroups =
                    flag.flag.hasGroupRules && search.open.contains(Search.rules)
                search.stops = StopSearch(
                    from: flag.flag,
                    to: try? FlagDefinition(document: change.after),
                    mustStay: mustStay
                )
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
                self.segments[object] = SegmentStopSearch(
                    of: object.subject,
                    in: place,
                    to: change.after,
                    archived: archived,
                    context.store,
                    mustStay: mustStay
                )
            }
            self.searches[object] = search
        }
        guard !self.searches.isEmpty else { return }
        let time = try ScheduledTime(request.terms.at, of: owner, in: context)?.time
        for stored in context.store.schedules(of: owner) {
            if let time, let at = stored.set.at, at <= time { continue }
            for part in stored.parts where self.searches[part.object] != nil {
                for command in part.command.singleChanges {
                    guard let file = self.searches[part.object]?.wanted else { continue }
                    self.searches[part.object]?.take(
                        context.store.stating(command, like: file),
                        of: stored.set.id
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
        for object in searches.keys { searches[object]?.finishUndo() }
        var segments = try self.segmentStops(reading: ledger)
        if !self.source.isEmpty,
            !segments.isEmpty || searches.values.contains(where: { $0.stops != nil })
        {
            let records = self.context.store.resources(Resource.sourceKind, of: self.owner)
            let sent = SentElements(by: self.source, records: records)
            for object in searches.keys { searches[object]?.stops?.leave(sent, of: object) }
            for object in segments.keys { segments[object]?.leave(sent) }
        }
        var causes: DriftCauses = searches.compactMapValues { search in
            let whole = ObjectFields.existence
            if search.isArchived, search.open.contains(whole) { return [whole: .archived] }
            if let cause = search.causes[whole] { return [whole: cause] }
            var causes = search.causes
            // Without both its audience and its groups, a flag would be for everybody.
            if search.replacesGroups, causes[Search.rules] == nil {
                causes[Search.rules] = ObjectFields.audienceNames.compactMap { causes[$0] }.first
            }
            return causes.isEmpty ? nil : causes
        }
        // A stop that stays needs its segments, and so does a flag that returns from the archive.
        let named = searches.sorted { $0.key.subject < $1.key.subject }.flatMap { flag, search in
            (search.stops?.segments ?? []).map {
                (ChangedObject(.segment, $0.key, in: flag.environment), $0.revision)
            }
        }
        let idle = segments.values.filter(\.isIdle).flatMap { search in
            search.found.values.map { (search.whole, $0.revision) }
        }
        for (segment, revision) in idle.sorted(by: { $0.1 < $1.1 }) + named {
            guard let file = searches[segment]?.wanted, file[ObjectFields.existence] == nil
            else { continue }
            causes[segment] = [ObjectFields.existence: .turnedOff(revision)]
        }
        return Protection(
            causes,
            stops: searches.compactMapValues(\.stops),
            segments: segments,
            scheduled: searches.mapValues(\.scheduled)
        )
    }

    /// Searches the history of whole segments, in which no ID is new because it has moved to or from a part.
    private func segmentStops(
        reading ledger: Ledger?
    ) throws(Status) -> [ChangedObject: SegmentStopSearch] {
        var searches = self.segments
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

/// The search for one object.
private struct Search {
    static let rules = Flag.Field.rules.rawValue

    let wanted: ObjectFields
    let exported: Revision
    let isArchived: Bool
    /// The fields that differ, and that are not decided yet.
    var open: Set<String>
    /// Whether the file changes rules that store groups.
    var replacesGroups = false
    var stops: StopSearch?
    /// The members of a flag before the rows so far, and the form in which they are compared.
    var history: (members: [String: Value], form: FileForm)?
    /// The schedules of other lists than the file's, by the name and the JSON of each.
    var scheduled: [[String]: Revision] = [:]
    /// The fields whose last change was a rollback or an undo, with its revision.
    var takenBack: [String: Revision] = [:]
    /// The rollout that the file would give to more users, although it does not state it.
    var widenedShare: RolloutPercentage?
    /// The lists of that rollout's audience that a person has changed last, with the revision.
    var limited: [String: Revision] = [:]
    var causes: [String: DriftCause] = [:]
    /// The rows of an undo so far, as one: each alone can only move a list to another field.
    var undo: ObjectRow?

    var isOpen: Bool {
        !self.open.isEmpty || self.stops?.isOpen == true
    }

    /// Compares a flag and its history in the form of a file.
    mutating func begin(at flag: Flag) {
        let form = FileForm(of: self.wanted)
        self.history = (flag.document.fields, form)
        guard self.replacesGroups else { return }
        let differing = ObjectFields(form.arranging(flag).definition.document).differing(
            from: self.wanted
        )
        self.open.formUnion(differing.intersection(ObjectFields.audienceNames))
    }

    /// Protects the fields that a scheduled command gives the file's value.
    mutating func take(_ command: Command, of set: Revision) {
        guard let (names, document) = command.statedFields else { return }
        let later = ObjectFields(document)
        // A removal says nothing about fields.
        let stated = document == .null ? [ObjectFields.existence] : names ?? Array(self.open)
        for name in stated where self.open.contains(name) {
            if later[name] == self.wanted[name] {
                self.decide(name, .scheduled(set))
            } else if self.stops != nil, let value = later[name], ObjectFields.isList(name) {
                self.scheduled[[name, value]] = set
            }
        }
    }

    /// Takes the next older change of the object.
    mutating func take(_ row: ObjectRow) {
        self.stops?.take(row)
        if self.history != nil, let whole = self.undo?.joined(with: row) {
            self.undo = whole
            return
        }
        self.finishUndo()
        if row.source == UndoRequest.source { self.undo = row } else { self.compare(row) }
    }

    mutating func finishUndo() {
        if let row = self.undo.take() { self.compare(row) }
    }

    /// Protects the fields that were taken back last, if the file has one of their earlier values.
    ///
    /// Any earlier value counts, because people often try a fix before they roll back.
    private mutating func compare(_ row: ObjectRow) {
        guard !self.open.isEmpty else { return }
        let (before, after) = self.versions(in: row)
        for name in before.differing(from: after).intersection(self.open) {
            // Leaving the archive is recorded as a rollback too.
            let takesBack =
                row.source == UndoRequest.source
                || row.action == .rollback && name != ObjectFields.existence
            let isNew = row.revision > self.exported
            if self.takenBack[name] == nil, self.limited[name] == nil, takesBack, isNew {
                self.takenBack[name] = row.revision
            }
            if let revision = self.takenBack[name] {
                if self.hadWanted(name, in: before) { self.decide(name, .rollback(revision)) }
            } else if self.widenedShare != nil, ObjectFields.audienceNames.contains(name), isNew,
                row.source != FilePlan.source
            {
                self.takeAudience(name, changedAt: row.revision, from: before)
            } else {
                let isByHand = name == ObjectFields.existence && row.source != FilePlan.source
                self.decide(name, self.isArchived && isByHand ? .archived : nil)
            }
        }
    }

    /// Whether a field had the file's value before the last row, apart from the stops that the file lacks.
    private func hadWanted(_ name: String, in before: ObjectFields) -> Bool {
        guard before[name] != self.wanted[name] else { return true }
        guard ObjectFields.isList(name), let file = self.stops?.other,
            let (members, form) = self.history, let earlier = try? Flag(members: members)
        else { return false }
        let rest = earlier.without(Set(earlier.stops.keys).subtracting(file.stops.keys))
        return ObjectFields(form.arranging(rest).definition.document)[name] == self.wanted[name]
    }

    /// Protects a list that people have replaced, if the users of the file's list had a smaller share then.
    private mutating func takeAudience(
        _ name: String,
        changedAt revision: Revision,
        from before: ObjectFields
    ) {
        let last = self.limited[name] ?? revision
        self.limited[name] = last
        guard before[name] == self.wanted[name], let share = self.widenedShare else { return }
        let earlier = try? Flag(members: self.history?.members ?? [:])
        self.decide(name, earlier?.rollout ?? .none < share ? .turnedOff(last) : nil)
    }

    /// The fields that a row changes, in the form of the file.
    private mutating func versions(in row: ObjectRow) -> (ObjectFields, ObjectFields) {
        guard let (later, form) = self.history else {
            return (ObjectFields(row.before), ObjectFields(row.after))
        }
        let earlier = later.merging(row.before.fields) { $1 }
        self.history?.members = earlier
        let hasRules = [earlier, later].contains { $0[Self.rules]?.arrayItems?.isEmpty == false }
        let documents = zip([row.before, row.after], [earlier, later]).map { document, members in
            guard hasRules, document != .null, let flag = try? Flag(members: members) else {
                return document
            }
            let arranged = form.arranging(flag).document
            var fields = document.fields
            for field in FlagMerge.recipientFields.inOrder {
                fields[field.rawValue] = arranged[field.rawValue]
            }
            return .object(of: fields)
        }
        return (ObjectFields(documents[0]), ObjectFields(documents[1]))
    }

    private mutating func decide(_ name: String, _ cause: DriftCause?) {
        self.open.remove(name)
        self.causes[name] = cause
    }
}

extension FlagStore {
    /// The flags with segments that are in the archive after some objects were removed.
    fileprivate func archive(
        of place: EnvironmentID,
        after removed: Set<ChangedObject>
    ) -> [FlagKey: Flag] {
        let flags = (self.view(of: place)?.unsortedFlags.map(\.flag) ?? []).filter { flag in
            (flag.isArchived
                || removed.contains(ChangedObject(.flag, flag.key.rawValue, in: place.environment)))
                && !flag.targeting.segmentKeys.isEmpty
        }
        return Dictionary(uniqueKeysWithValues: flags.map { ($0.key, $0) })
    }

    /// A command as a file would state it: with the new lists of the rollout's group as its audience, although rules store them.
    fileprivate func stating(_ command: Command, like file: ObjectFields) -> Command {
        guard case .updateFlag(let place, let key, var patch) = command, patch.hasGroupRules,
            let present = self.flag(place, key)?.flag
        else { return command }
        var flag = present
        patch.fill(&flag.definition)
        let (old, new) = (present.rolloutAudience, flag.rolloutAudience)
        let stated = { (list: KeyPath<Audience, [String]>) in
            let ids = new[keyPath: list]
            // A list that only moves to the rules has not changed.
            let isSame = ids == old[keyPath: list]
            return isSame && flag.audience[keyPath: list].isEmpty ? nil : ids
        }
        (patch.plans, patch.roles) = (stated(\.plans), stated(\.roles))
        (patch.companies, patch.regions) = (stated(\.companies), stated(\.regions))
        // Rules that only store the audience of the file are no difference from it.
        let arranged = FileForm(of: file).arranging(flag)
        if ObjectFields(arranged.definition.document).differing(from: file).isDisjoint(
            with: ObjectFields.audienceNames
        ),
            flag.audience != arranged.audience
        {
            patch.rules?.removeAll(where: \.isRolloutCondition)
        }
        return .updateFlag(place, key, patch)
    }
}

extension ObjectChange {
    /// Whether the stops of a row of history stay against it: no file made them, and its export lacks them.
    fileprivate func keepsStops(
        for request: ApplyRequest,
        by caller: Caller
    ) -> @Sendable (ObjectRow) -> Bool {
        let (exported, actor) = (self.revision, caller.actor)
        // The changes of others refuse such an export instead.
        let isChecked = exported > .zero && request.sourceName.isEmpty
        return { row in
            row.source != FilePlan.source && row.revision > exported
                && (!isChecked || Principal(row.actor).actor.isSame(as: actor))
        }
    }
}
