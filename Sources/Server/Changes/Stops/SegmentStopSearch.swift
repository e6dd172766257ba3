internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

/// Finds who added the IDs and rules of a stored segment that keep a flag from somebody, and that another version lacks.
struct SegmentStopSearch: Sendable {
    typealias Edit = SegmentBypass.Edit

    /// The segment, of which the stored one can be a part.
    let whole: ChangedObject
    /// Whether only flags in the archive use it afterwards.
    let isIdle: Bool
    /// The entries whose edit must stay, and the last revision that edited one.
    private(set) var found: [Edit: (entries: [Value], revision: Revision)] = [:]
    private let mustStay: @Sendable (ObjectRow) -> Bool
    /// The entries whose origin is not known yet.
    private var open: [Edit: Set<Value>] = [:]
    /// The last revisions at which people have asked for entries that the segment had already.
    private var asked: [Edit: [Value: Revision]] = [:]
    /// Those of `found` that somebody has asked for again.
    private var repeated: Set<Value> = []
    /// The entries of `found` that people have put in a list, by the revisions of their edits.
    private var made: [Revision: Set<Value>] = [:]

    /// `nil` if the other version has all exclusions, and all members of a segment for which a flag is off.
    ///
    /// - Parameters:
    ///   - start: the version that the other one replaces, which earlier schedules can have changed.
    ///   - archived: the flags that are in the archive afterwards, from which they can return.
    ///   - mustStay: whether the entries that a change has added must stay.
    init?(
        of key: String,
        in place: EnvironmentID,
        from start: Value,
        to version: Value,
        archived: [FlagKey: Flag],
        _ store: FlagStore,
        mustStay: @escaping @Sendable (ObjectRow) -> Bool
    ) {
        guard let present = store.segment(place, key)?.definition else { return nil }
        let document = present.joined(with: []).document
        for edit in [Edit.excluded, .added, .addedRule] {
            let lacking = Set(edit.entries(of: document)).intersection(edit.entries(of: start))
                .subtracting(edit.entries(of: version))
            self.open[edit] = lacking.isEmpty ? nil : lacking
        }
        guard !self.open.isEmpty else { return nil }
        let whole = present.wholeKey
        let live = store.flags(reachedFrom: [.segment(whole)], in: place)
            .filter { archived[$0] == nil }.compactMap { store.flag(place, $0)?.flag }
        let index = store.segments(of: place)
        let reaches = (live + archived.values).lazy.map { SegmentReach(of: $0, in: index) }
        let isStop = reaches.contains { $0.stopping.contains(whole) }
        if !isStop { self.open = self.open.filter { $0.key == .excluded } }
        guard !self.open.isEmpty else { return nil }
        self.whole = ChangedObject(.segment, whole, in: place.environment)
        self.isIdle = live.isEmpty && (isStop || reaches.contains { $0.giving.contains(whole) })
        self.mustStay = mustStay
    }

    /// A search in a segment that stays as it is, without entries yet.
    init(in whole: ChangedObject, mustStay: @escaping @Sendable (ObjectRow) -> Bool) {
        (self.whole, self.isIdle, self.mustStay) = (whole, false, mustStay)
    }

    /// Also searches for an edit of some entries.
    mutating func add(_ edit: Edit, of entries: Set<Value>) {
        if !entries.isEmpty { self.open[edit, default: []].formUnion(entries) }
    }

    /// Takes the sets that have confirmed its IDs, before any row.
    mutating func heed(_ sets: [ChangeSet]) {
        for set in sets {
            for (edit, ids) in [
                (Edit.added, set.confirmedIDs), (.excluded, set.confirmedExclusions),
            ] {
                self.asked[edit, default: [:]].merge(
                    ids.map { (Value.string($0), set.revision) },
                    uniquingKeysWith: max
                )
            }
        }
    }

    var isOpen: Bool { !self.open.isEmpty }

    /// Takes the next older change of the whole segment.
    mutating func take(_ row: ObjectRow) {
        for (edit, entries) in self.open {
            let (with, without) =
                edit == .removed ? (row.before, row.after) : (row.after, row.before)
            let edited = entries.intersection(edit.entries(of: with))
                .subtracting(edit.entries(of: without))
            guard !edited.isEmpty else { continue }
            self.open[edit] = edited.count < entries.count ? entries.subtracting(edited) : nil
            let later = self.asked[edit, default: [:]].filter {
                $1 > row.revision && edited.contains($0)
            }
            self.repeated.formUnion(later.keys)
            // The first entries of a segment are its definition, unless the edit of a list has created it.
            let isEdit = without != .null || row.source == ChangeSet.listSource
            let staying = isEdit && self.mustStay(row) ? edited : Set(later.keys)
            guard !staying.isEmpty else { continue }
            if edit != .removed, row.source == ChangeSet.listSource {
                self.made[row.revision] = staying
            }
            let revision = later.values.max() ?? row.revision
            self.found[edit, default: ([], revision)].entries += edit.entries(of: with)
                .filter(staying.contains)
        }
    }

    /// Takes the history of the segment, as far as it needs to.
    mutating func read(
        _ ledger: Ledger?,
        of organization: String,
        at revision: Revision
    ) throws(Status) {
        guard self.isOpen else { return }
        try Status.reading { () throws(LedgerError) in
            try ledger?.visitChanges(
                of: self.whole,
                in: organization,
                at: revision,
                limit: ChangeLimits.objectHistoryRowsMax
            ) { row in
                self.take(row)
                return self.isOpen
            }
        }
    }

    /// Leaves the entries to the files of a source that has sent them, or has ceased to send a removed one.
    mutating func leave(_ sent: SentElements?) {
        // Files that are older than an edit have had its IDs before, and have not taken it over.
        for (revision, ids) in self.made where revision > sent?.revision ?? revision {
            self.repeated.formUnion(ids)
        }
        for (edit, found) in self.found {
            let entries = found.entries.filter {
                self.repeated.contains($0)
                    || (sent?.contains($0, in: edit.list.rawValue) == true) == (edit == .removed)
            }
            self.found[edit] = entries.isEmpty ? nil : (entries, found.revision)
        }
    }
}

extension SegmentBypass.Edit {
    /// Its list in the document of a segment.
    fileprivate func entries(of document: Value) -> [Value] {
        document[self.list.rawValue].arrayItems ?? []
    }
}

extension SegmentDefinition {
    /// Adds the entries of some searches that it lacks, and returns the last revision for each of their lists.
    mutating func keep(_ searches: [SegmentStopSearch]) -> [String: Revision] {
        guard !searches.isEmpty else { return [:] }
        var revisions: [String: Revision] = [:]
        let document = self.document
        var fields = document.fields
        for (edit, all) in Dictionary(grouping: searches.flatMap(\.found), by: \.key) {
            let name = edit.list.rawValue
            var list = edit.entries(of: document)
            var known = Set(list)
            for (_, found) in all {
                let lacking = found.entries.filter { known.insert($0).inserted }
                guard !lacking.isEmpty else { continue }
                list += lacking
                revisions[name] = max(found.revision, revisions[name] ?? .zero)
            }
            fields[name] = .array(list)
        }
        guard let result = try? SegmentDefinition(document: .object(of: fields)) else { return [:] }
        self = result
        return revisions
    }
}
