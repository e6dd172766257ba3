internal import BanderaClientProtocol
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging
internal import Service

/// A commit writes nothing for an element that a person has removed or added already. It stays so if that person undoes their change.
extension Undoing {
    /// The result for a flag, without the elements that its source has removed.
    mutating func followingSource(
        _ wanted: Flag,
        of present: Flag,
        _ change: PastChange,
        in place: EnvironmentID
    ) throws(Status) -> Flag {
        guard wanted.targeting != present.targeting, let sent = self.sent(for: change) else {
            return wanted
        }
        var search = RemovalSearch(
            open: wanted.grants.subtracting(present.grants).filter { !sent.contains($0) }
        )
        try self.run(&search, on: present, in: place, writtenBy: sent.source, elements: \.grants)
        guard !search.found.isEmpty else { return wanted }
        self.warn(of: search.found.map(\.name), change, sent)
        return wanted.without(search.found)
    }

    /// The same for the IDs of a segment.
    mutating func followingSource(
        _ wanted: SegmentDefinition,
        of present: SegmentDefinition,
        _ change: PastChange
    ) throws(Status) -> SegmentDefinition {
        guard let sent = self.sent(for: change) else { return wanted }
        let name = ObjectFields.included
        let (old, new) = (IDSet(present.included).values, IDSet(wanted.included).values)
        let shared = old.subtracting(new).filter { sent.contains($0, in: name) }
        var search = RemovalSearch(
            open: new.subtracting(old).filter { !sent.contains($0, in: name) }.union(shared)
        )
        guard !search.open.isEmpty else { return wanted }
        try Status.reading { () throws(LedgerError) in
            try self.ledger.visitChanges(
                of: change.object,
                in: self.organization,
                at: self.context.store.applied,
                limit: ChangeLimits.objectHistoryRowsMax
            ) { row in
                guard row.sourceName == sent.source else { return true }
                let ids = [row.before, row.after].map { Set($0[name].arrayItems ?? []) }
                search.take(from: ids[0], to: ids[1])
                return !search.open.isEmpty
            }
        }
        var result = wanted
        let isRemoved = { (id: String) in search.found.contains(.string(id)) }
        self.warn(of: wanted.included.filter(isRemoved), change, sent)
        result.included.removeAll(where: isRemoved)
        // The source has them, and has never had to write them.
        let adopted = search.open.intersection(shared)
        guard let names = adopted.names else { return result }
        result.included += present.included.filter { adopted.contains(.string($0)) }
        self.warnings.append(.staysAdded(names, change.object.phrase, sent.source))
        return result
    }

    /// Refuses to end an "off" of a person that the files of the flag's source have taken over since.
    mutating func checkAdoptedStops(
        of present: Flag,
        lackingIn wanted: Flag,
        _ change: PastChange,
        in place: EnvironmentID
    ) throws(Status) {
        guard let sent = self.sent(after: change) else { return }
        let stated = FlagRanking(present).rows.flatMap { zip($0.stops, $0.elements) }.filter {
            sent.contains($1)
        }
        let overrides = FlagRanking(present).rows.filter { $0.isStop && $0.part == .overrides }
            .flatMap { row in
                row.elements.filter(sent.contains).map {
                    FlagStop.override(row.level ?? .user, subject: $0.name)
                }
            }
        let ended = Set(present.stops.keys).subtracting(wanted.stops.keys)
        var search = RemovalSearch(
            open: ended.intersection(
                stated.map(\.0) + overrides + (sent.isDisabled ? [.disabled] : [])
            )
        )
        let shared = search.open
        try self.run(&search, on: present, in: place, writtenBy: sent.source) { Set($0.stops.keys) }
        // What the source has written itself was in its files before somebody ended it and made it again.
        guard shared != search.found else { return }
        throw change.refusal(.undoAdoptedOff, sent.source)
    }

    /// The same for the exclusions of a segment.
    mutating func checkAdoptedStops(
        of present: SegmentDefinition,
        lackingIn wanted: SegmentDefinition,
        _ change: PastChange
    ) throws(Status) {
        let ended = IDSet(present.excluded).values.subtracting(IDSet(wanted.excluded).values)
        guard !ended.isEmpty, let sent = self.sent(after: change),
            ended.contains(where: { sent.contains($0, in: ObjectFields.excluded) })
        else { return }
        throw change.refusal(.undoAdoptedOff, sent.source)
    }

    /// Gives a search the writes of a source to a flag, the newest first.
    private func run<Element>(
        _ search: inout RemovalSearch<Element>,
        on flag: Flag,
        in place: EnvironmentID,
        writtenBy source: String,
        elements: (Flag) -> Set<Element>
    ) throws(Status) {
        guard !search.open.isEmpty else { return }
        var members = flag.document.fields
        try self.ledger.visitRows(of: flag, in: place) { row in
            let later = members
            members.merge(row.before.fields) { $1 }
            guard row.sourceName == source else { return true }
            let versions = [members, later].map { (try? Flag(members: $0)).map(elements) ?? [] }
            search.take(from: row.before == .null ? [] : versions[0], to: versions[1])
            return !search.open.isEmpty
        }
    }

    /// The elements of files that are newer than the change of a person.
    private mutating func sent(after change: PastChange) -> SentElements? {
        guard change.source != ChangeSet.fileSource else { return nil }
        return self.sent(for: change).flatMap {
            $0.revision > change.revisions.upperBound ? $0 : nil
        }
    }

    private mutating func sent(for change: PastChange) -> SentElements? {
        let records = self.records ?? SourceRecords(of: self.organization, in: self.context.store)
        self.records = records
        return records.elements(of: change.object).flatMap { $0.isComplete ? $0 : nil }
    }

    private mutating func warn(of names: [String], _ change: PastChange, _ sent: SentElements) {
        guard let first = names.min().map({ TextRules.abridged($0) }) else { return }
        let warning: Phrase = names.count == 1 ? .staysRemoved : .allStayRemoved
        self.warnings.append(warning(first, change.object.phrase, sent.source, names.count - 1))
    }
}

/// Finds the elements that a source's last write of them has added, among those that its files lack now.
private struct RemovalSearch<Element: Hashable> {
    var open: Set<Element>
    var found: Set<Element> = []

    /// Takes the next older write of the source.
    mutating func take(from before: Set<Element>, to after: Set<Element>) {
        let changed = self.open.filter { before.contains($0) != after.contains($0) }
        self.open.subtract(changed)
        self.found.formUnion(changed.intersection(after))
    }
}
