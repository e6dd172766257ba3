internal import Advice
package import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
internal import FlagStore
internal import Flags
internal import Service
internal import Spreadsheets

extension EditSegmentRequest: ChangeSetRequest {
    package var takesBasis: Bool { true }

    package func draft(in present: PlanningContext) throws(Status) -> ChangeDraft {
        let place = try present.readable(self.environment, of: self.organization)
        if self.terms.basedOn != nil {
            let lookup = { present.store.segment(place, $0) }
            let known = lookup(self.key)?.joined(lookup)
            try self.terms.checkBasis(
                of: Phrase.segment(self.key),
                changedAt: known?.revision,
                by: known?.updatedBy ?? ""
            )
        }
        let context = try present.anticipating(self.terms, of: self.organization)
        let lookup = { context.store.segment(place, $0) }
        let known = lookup(self.key)?.definition.joined(lookup)
        guard known != nil || !self.isRemoval else {
            throw Status(Refusal(code: .notFound, message: .noSegmentIn(self.key, place)))
        }
        var list = try self.list(of: known?.attribute ?? self.attribute)
        let isOfCompanies =
            known == nil && self.attribute.isEmpty
            && IDList.namesCompanies(list?.heading ?? self.column)
        if isOfCompanies { list = try self.list(of: "company") }
        var segment =
            known
            ?? SegmentDefinition(
                key: self.key,
                attribute: isOfCompanies ? "company" : self.attribute
            )
        let attribute = segment.field
        guard ["", attribute].contains(self.attribute) else {
            throw .invalid(.segmentHasAttribute(self.key, attribute))
        }
        var seen: Set<[UInt8]> = []
        let ids = context.directory(of: self.organization).ids(
            for: self.ids + (list?.ids ?? []),
            NameKind(attribute: attribute)
        )
        .filter { seen.insert(Array($0.utf8)).inserted }
        let isNamed = { (entry: String) in seen.contains(Array(entry.utf8)) }
        let members = Set(segment.included.lazy.map { Array($0.utf8) })
        let before = segment.included.count
        if self.isRemoval || self.isExclusive {
            segment.included.removeAll { isNamed($0) == self.isRemoval }
        }
        let kept = segment.included.count
        let readmitted = self.isRemoval ? [] : segment.excluded.filter(isNamed)
        if !self.isRemoval {
            segment.included += ids.filter { !members.contains(Array($0.utf8)) }
            segment.excluded.removeAll(where: isNamed)
        }
        let changes: [ChangePart]
        do throws(FlagsError) {
            changes = try segment.changes(in: place, lookup)
        } catch {
            throw .invalid(error.phrase)
        }
        var draft = ChangeDraft(changes.map(WriteRequest.init), source: ChangeSet.listSource)
        let returning = readmitted.count { members.contains(Array($0.utf8)) }
        let counts = (added: segment.included.count - kept + returning, removed: before - kept)
        draft.summary = self.summary(
            of: segment,
            isNew: known == nil,
            counts,
            among: ids.count,
            list
        )
        if self.isRemoval || self.isExclusive, !segment.rules.isEmpty {
            draft.warnings = [.rulesStillInclude(self.key)]
        }
        if known == nil, self.attribute.isEmpty, ids.allSatisfy({ $0.contains("@") }) {
            draft.warnings = [.addressesAsUsers]
        }
        if isOfCompanies { draft.warnings = [.listsCompanies(self.key)] }
        if let list, segment.attribute.isEmpty, IDList.namesCompanies(list.heading) {
            draft.warnings.append(.companiesAsUsers(self.key, list.heading))
        }
        draft.warnings += list?.warnings ?? []
        if !readmitted.isEmpty {
            draft.warnings.append(
                .endsExclusion(self.key, readmitted.shortList { TextRules.abridged($0) })
            )
        }
        let restated = ids.filter { members.contains(Array($0.utf8)) != self.isRemoval }
        draft.reminders = self.warnings(aboutSetsChanging: restated, in: place, present)
        return draft
    }

    /// Names the first schedule and the first proposal that will do the opposite for IDs which this leaves as they are.
    private func warnings(
        aboutSetsChanging ids: [String],
        in place: EnvironmentID,
        _ context: PlanningContext
    ) -> [Revision: Phrase] {
        guard !ids.isEmpty, self.terms.at.isEmpty else { return [:] }
        let (store, owner) = (context.store, self.organization)
        let named = Set(ids.lazy.map { Array($0.utf8) })
        let proposals = store.changeSets(of: owner)
            .filter { $0.state == .proposed && $0.at == nil && $0.conflict == nil }
            .reversed().compactMap { store.changeSet($0.id, of: owner) }
        var warnings: [Revision: Phrase] = [:]
        for sets in [store.schedules(of: owner), proposals] {
            for stored in sets {
                guard let id = self.firstID(among: named, changedBy: stored, in: place, store)
                else { continue }
                let set = stored.set
                warnings[set.id] = (self.isRemoval ? Phrase.setAddsID : .setRemovesID)(
                    set.id,
                    TextRules.abridged(id),
                    set.at.map { Phrase.atTime(context.scheduledTime($0, of: owner)) }
                        ?? .afterApproval,
                    set.at == nil ? Phrase.rejectCommand(set.id, place) : .cancelCommand(set.id)
                )
                break
            }
        }
        return warnings
    }

    private func firstID(
        among ids: Set<[UInt8]>,
        changedBy stored: StoredChangeSet,
        in place: EnvironmentID,
        _ store: FlagStore
    ) -> String? {
        // An ID can move to another part of the list.
        var (old, new): ([String], [String]) = ([], [])
        for part in stored.parts
        where part.object.kind == .segment && part.place == place
            && SegmentDefinition.shownKey(of: part.object.subject) == self.key
        {
            old += store.segment(place, part.object.subject)?.definition.included ?? []
            if case .putSegment(_, let segment) = part.command { new += segment.included }
        }
        let lists = [old, new].map { $0.filter { ids.contains(Array($0.utf8)) } }
        return self.isRemoval ? lists[1].first : Set(lists[0]).subtracting(lists[1]).min()
    }

    /// The IDs of its file; `nil` if it has none.
    private func list(of attribute: String) throws(Status) -> IDList? {
        guard !self.isRemoval || !self.isExclusive else { throw .invalid(.removeOrKeep) }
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
        of segment: SegmentDefinition,
        isNew: Bool,
        _ counts: (added: Int, removed: Int),
        among named: Int,
        _ list: IDList?
    ) -> Phrase {
        let changed = self.isRemoval ? counts.removed : counts.added
        var edit: Phrase = self.isRemoval ? .idsRemoved(changed) : .idsAdded(changed)
        if let list { edit = .fromFile(edit, list.phrase) }
        if named > changed {
            edit = .nextCount(
                edit,
                self.isRemoval ? Phrase.idsMissing(named - changed) : .idsKnown(named - changed)
            )
        }
        if self.isExclusive, counts.removed > 0 {
            edit = .nextCount(edit, Phrase.idsRemoved(counts.removed))
        }
        let name: Phrase = isNew ? .newSegment(self.key) : .verbatim(self.key)
        let size: Phrase = segment.included.count == 1 ? .oneID : .someIDs(segment.included.count)
        return self.terms.isLater ? .willList(name, size, edit) : .listsNow(name, size, edit)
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
