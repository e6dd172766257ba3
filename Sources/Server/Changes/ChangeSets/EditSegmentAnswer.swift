internal import Advice
package import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
internal import FlagStore
package import Flags
internal import Service
internal import Spreadsheets

extension EditSegmentRequest: ChangeSetRequest {
    package var subject: ChangedObject? { ChangedObject(.segment, self.key, in: self.environment) }

    package var readsRecords: Bool { self.removesFile }

    package func draft(in present: PlanningContext) throws(Status) -> ChangeDraft {
        let place = try present.readable(self.environment, of: self.organization)
        let context = try present.anticipating(self.terms, of: self.organization)
        let lookup = { context.store.segment(place, $0) }
        let known = lookup(self.key)?.definition.joined(lookup)
        guard known != nil || self.adds else {
            throw Status(Refusal(code: .notFound, message: .noSegmentIn(self.key, place)))
        }
        if let whole = SegmentDefinition.wholeKey(ofPart: self.key), lookup(whole) != nil,
            known?.wholeKey ?? whole == whole
        {
            throw .invalid(.keyOfPart(self.key, whole))
        }
        let companies = known == nil && self.attribute.isEmpty ? self.companies : nil
        let isOfCompanies = companies != nil
        let list = isOfCompanies ? companies : try self.list(of: known?.attribute ?? self.attribute)
        let segment =
            known
            ?? SegmentDefinition(
                key: self.key,
                attribute: isOfCompanies ? "company" : self.attribute
            )
        let attribute = segment.field
        guard ["", attribute].contains(self.attribute) else {
            throw .invalid(.segmentHasAttribute(self.key, attribute))
        }
        var seen = IDSet([])
        let (names, kind) = (
            context.directory(of: self.organization), NameKind(attribute: attribute)
        )
        let all = names.ids(for: self.ids + (list?.ids ?? []), kind)
        let isBlocklist = context.store.isBlocklist(self.key, in: place)
        let ids = all.filter { seen.insert($0) }
        let typed = IDSet(self.isExclusive ? [] : all.prefix(self.ids.count))
        let made = self.patch(of: ids, typed: typed, in: place, for: segment)
        try names.refuseSharedNames(among: made.added + made.excluded, kind)
        // As `curl -d @FILE` sends a list.
        if list != nil, ids.count == 1, !self.file.contains(UInt8(ascii: "\n")),
            ids[0].isSeveralIDs
                || made.removed.count(where: { $0.count > 3 && ids[0].contains($0) }) > 1
        {
            throw .invalid(.idsAreJoined)
        }
        var draft = ChangeDraft([], source: ChangeSet.listSource)
        do throws(FlagsError) {
            draft.writes = try made.changes(lookup).map(WriteRequest.init)
        } catch {
            throw .invalid(error.phrase)
        }
        // Whether the IDs that it finds as it wants them leave the waiting edits too.
        var overrules = false
        if context.store.cluster.format >= FormatLevel.fifth {
            // An imported list can be older than the end of somebody's access, so it decides only its new IDs, unless it blocks.
            let isDecision = made.count > 0 && (!self.adds || !self.isImport || isBlocklist)
            let others = ids.lacking(in: made.ids)
            let hasFewOthers = ChangeSet.canConfirm(others)
            let keepsOut = isBlocklist == self.adds && self.terms.at.isEmpty
            let restated = {
                let all = self.restating(ids, as: made, for: segment, present, isBlocklist)
                // One more than a set remembers is enough for it to note that.
                let spare = others.dropFirst(ChangeSetLimits.confirmedIDsMax + 1)
                return self.terms.waits || spare.isEmpty ? all : all.without(IDSet(spare))
            }
            let restates = !self.terms.at.isEmpty || isDecision
            let stored = restates ? restated() : made
            draft.writes = []
            if stored.count > 0 || known == nil {
                draft.patch = stored.parts(basedOn: self.terms.basedOn)
            } else if keepsOut, !self.terms.isProposal, !self.isExclusive,
                !present.hasConfirmed(ids, of: self.key, in: place)
            {
                // It keeps a flag from users, as somebody else has done before.
                draft.confirmation = restated().parts(basedOn: nil)
            }
            overrules =
                keepsOut && hasFewOthers
                && (restates
                    || !draft.confirmation.isEmpty
                        && context.caller.authority.permits(.release, in: place))
        }
        draft.summary = self.summary(of: made, for: segment, isNew: known == nil, ids.count, list)
        draft.warnings =
            (isOfCompanies
                ? [.listsCompanies(self.key)]
                : self.warnings(aboutKindOf: ids, list, in: segment, names))
            + self.warnings(about: made, of: ids, in: segment, isBlocklist: isBlocklist)
            + (list?.warnings ?? [])
        draft.warnings += try self.warnings(aboutStraysAmong: ids, in: place, present)
        if isBlocklist, self.adds {
            draft.warnings += context.store.warnings(aboutKnownAmong: ids, besides: made)
        }
        if !self.excludes {
            draft.warnings += try present.warnings(
                aboutEndingSchedulesBy: made,
                self.terms,
                givesFlags: isBlocklist != self.adds
            )
        }
        draft.reminders = try self.reminders(
            about: seen,
            besides: made,
            overrules: overrules,
            in: present
        )
        return draft
    }

    /// Whether its IDs become members.
    var adds: Bool { !self.isRemoval && !self.excludes }

    /// Whether it brings a whole list, whose author need not know the exclusions.
    private var isImport: Bool { self.isExclusive || !self.file.isEmpty }

    /// What it changes in a version of the segment; its other IDs are left to later edits.
    ///
    /// - Parameter typed: the IDs whose exclusion it ends.
    private func patch(
        of ids: [String],
        typed: IDSet,
        in place: EnvironmentID,
        for segment: SegmentDefinition
    ) -> SegmentPatch {
        var patch = SegmentPatch(environment: place, key: self.key, attribute: segment.attribute)
        patch.isExclusive = self.isExclusive
        if self.isRemoval || self.isExclusive {
            let named = IDSet(ids)
            patch.removed = segment.included.filter { named.contains($0) == self.isRemoval }
        }
        guard !self.isRemoval else { return patch }
        let (members, excluded) = (IDSet(segment.included), IDSet(segment.excluded))
        guard !self.excludes else {
            patch.excluded = ids.filter { !excluded.contains($0) }
            return patch
        }
        let isReadmitted = { typed.contains($0) && excluded.contains($0) }
        patch.readmitted = ids.filter(isReadmitted)
        patch.added = ids.filter { isReadmitted($0) || !members.contains($0) }
        return patch
    }

    /// The patch that has the result of `made` also without the earlier schedules, and after the other sets that wait.
    private func restating(
        _ ids: [String],
        as made: SegmentPatch,
        for segment: SegmentDefinition,
        _ present: PlanningContext,
        _ isBlocklist: Bool
    ) -> SegmentPatch {
        var patch = made
        guard !self.excludes else {
            patch.excluded = ids
            return patch
        }
        let lookup = { present.store.segment(made.environment, $0) }
        var today = lookup(self.key)?.definition.joined(lookup) ?? SegmentDefinition(key: self.key)
        if today.field != segment.field { (today.included, today.excluded) = ([], []) }
        let members = IDSet(today.included)
        if self.isExclusive {
            let known = IDSet(ids + made.removed)
            patch.removed += today.included.filter { !known.contains($0) }
        }
        // The end of an access can be scheduled before its start, and so can its return before its end.
        if self.isRemoval { patch.removed = ids } else { patch.added = ids }
        let list = ChangedObject(.segment, self.key, in: made.environment.environment)
        let proposed = present.waitingSets(of: self.organization, after: nil).proposals
            .filter { $0.parts.first?.object == list }.compactMap { SegmentPatch($0.parts) }
        // An ID that it keeps from a removal of its own time never leaves.
        let time = try? ScheduledTime(self.terms.at, of: self.organization, in: present)?.time
        let kept = present.store.schedules(of: self.organization)
            .filter { $0.set.at == time && $0.parts.first?.object == list }
            .flatMap { SegmentPatch($0.parts)?.removed ?? [] }
        let leaving = IDSet(made.added.lacking(in: kept) + proposed.flatMap(\.removed))
        // A block that has its start already is ended; a second one is another decision.
        let blocked = IDSet(isBlocklist ? made.removed : [])
        patch.awaited =
            patch.added.filter { members.contains($0) && leaving.contains($0) }
            + patch.removed.filter { !members.contains($0) && !blocked.contains($0) }
        return patch
    }

    /// The IDs of its file, if their heading is that of companies and no other column is that of users.
    private var companies: IDList? {
        if let users = try? self.list(of: ""), !IDList.namesCompanies(users.heading) { return nil }
        return (try? self.list(of: "company")).flatMap {
            IDList.namesCompanies($0.heading) ? $0 : nil
        }
    }

    /// The IDs of its file; `nil` if it has none.
    private func list(of attribute: String) throws(Status) -> IDList? {
        guard self.adds || !self.isExclusive else { throw .invalid(.removeOrKeep) }
        guard !self.isRemoval || !self.excludes else { throw .invalid(.removeOrExclude) }
        guard !self.file.isEmpty else {
            guard !self.ids.isEmpty else { throw .invalid(.nameSomeIDs) }
            return nil
        }
        do throws(SheetProblem) {
            let list = try IDList(self.file, column: self.column, attribute: attribute)
            // The error message of a query must not replace a list.
            if self.isExclusive, let doubt = list.doubt { throw doubt }
            return list
        } catch {
            throw .invalid(error.placed)
        }
    }

    /// Such as `beta has 9310 IDs: 1204 added (column 'ID': ana … zoe), 3 already there`.
    private func summary(
        of patch: SegmentPatch,
        for segment: SegmentDefinition,
        isNew: Bool,
        _ named: Int,
        _ list: IDList?
    ) -> Phrase {
        let changed = self.adds ? patch.added.count : patch.count
        var edit: Phrase = self.isRemoval ? .idsRemoved(changed) : .idsAdded(changed)
        if let list { edit = .fromFile(edit, list.phrase) }
        if named > changed {
            edit = .nextCount(
                edit,
                self.isRemoval ? Phrase.idsMissing(named - changed) : .idsKnown(named - changed)
            )
        }
        if self.isExclusive, patch.removed.count > 0 {
            edit = .nextCount(edit, Phrase.idsRemoved(patch.removed.count))
        }
        let name: Phrase = isNew ? .newSegment(self.key) : .verbatim(self.key)
        let members = IDSet(patch.readmitted.isEmpty ? [] : segment.included)
        let count =
            self.excludes
            ? segment.excluded.count + changed
            : segment.included.count - patch.removed.count
                + patch.added.count { !members.contains($0) }
        let (now, later): (Phrase, Phrase) =
            self.excludes ? (.excludesNow, .willExclude) : (.listsNow, .willList)
        let size: Phrase = count == 1 ? .oneID : .someIDs(count)
        return (self.terms.isLater ? later : now)(name, size, edit)
    }
}

extension IDList {
    /// Its place in the file with its first and last ID, which show a misreading.
    fileprivate var phrase: Phrase {
        let ends = self.ids.prefix(1) + self.ids.dropFirst().suffix(1)
        let ids = ends.map { TextRules.abridged($0) }.joined(
            separator: self.ids.count > 2 ? " … " : ", "
        )
        let sheet = self.origin.sheet.map { Phrase.inSheet(TextRules.abridged($0)) }
        let column =
            self.heading.isEmpty ? nil : Phrase.inColumnNamed(TextRules.abridged(self.heading))
        guard let first = sheet ?? column else { return .verbatim(ids) }
        guard sheet != nil, let column else { return .idsAt(first, ids) }
        return .idsAt(Phrase.nextCount(first, column), ids)
    }
}

extension String {
    /// Whether it consists of several UUIDs or addresses.
    fileprivate var isSeveralIDs: Bool {
        let bytes = Array(self.utf8)
        let dashes = stride(from: 0, to: bytes.count, by: 36).flatMap { start in
            [8, 13, 18, 23].map { start + $0 }
        }
        return bytes.count { $0 == UInt8(ascii: "@") } > 1
            || bytes.count > 36 && bytes.count.isMultiple(of: 36)
                && dashes.allSatisfy { bytes[$0] == UInt8(ascii: "-") }
    }
}
