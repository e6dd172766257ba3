internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging
internal import Service

/// The searches for the edits of segments that flags would no longer heed after some files.
struct BypassSearches: Sendable {
    /// For the entries that stay in a segment or out of it, and that a flag would pass.
    private(set) var passed: [ChangedObject: SegmentStopSearch] = [:]
    /// The same for edits that no files have decided: in the earlier life of a segment that they create, or beside a stored copy.
    private(set) var unseen: [ChangedObject: SegmentStopSearch] = [:]
    private(set) var lists = ScheduledLists()
    /// The blocklists that each flag loses; `passed` searches all their members.
    private(set) var dropped: [ChangedObject: [DroppedBlock]] = [:]
    private(set) var returning = ReturningIDs()

    init() {}

    /// - Parameters:
    ///   - time: that of the files; `nil` is now.
    ///   - start: the state at that time.
    init(
        among differences: [ObjectChange],
        of owner: String,
        for request: ApplyRequest,
        at time: Timestamp?,
        from start: FlagStore,
        in context: PlanningContext
    ) {
        let store = context.store
        let edits = EnvironmentEdit.all(by: differences, of: owner, in: store)
        let passages = BypassedStops(in: edits).passages
        let hasSource = !request.sourceName.isEmpty
        let removed = Set(differences.filter { $0.after == .null }.map(\.object))
        lazy var records = SourceRecords(of: owner, in: store)
        var sent: [ChangedObject: SentElements?] = [:]
        func isSent(_ id: Value, _ segment: ChangedObject) -> Bool {
            let elements = sent[segment] ?? records.elements(of: segment)
            sent[segment] = .some(elements)
            return elements?.contains(id, in: ObjectFields.included) == true
        }
        self.lists = ScheduledLists(passedBy: passages, of: owner, at: time, in: store) {
            !hasSource || isSent($0, $1)
        }
        for passage in passages {
            let segment = passage.segment
            let mustStay = passage.change.keepsStops(for: request, by: context.caller)
            for edit in SegmentBypass.Edit.allCases {
                // Only a source keeps the edits that are no "off".
                let isStop = edit == .excluded || passage.bypass.isStop && edit != .removed
                guard isStop || hasSource else { continue }
                var entries = passage.entries(edit)
                let decided = edit.list == .included ? self.lists.decided[segment] ?? [] : []
                entries.subtract(decided)
                let copies = edit == .removed ? passage.copies.subtracting(decided) : []
                for (whole, own) in passage.created.map({ ($0, entries) }) + [(segment, copies)] {
                    self.unseen[whole, default: .init(in: whole, mustStay: mustStay)].add(
                        edit,
                        of: own
                    )
                }
                // A removed segment has a search of its own.
                if isStop, removed.contains(segment) { continue }
                // Each new ID of another list would need the whole history.
                if edit == .removed { entries = entries.filter { isSent($0, segment) } }
                self.passed[segment, default: .init(in: segment, mustStay: mustStay)]
                    .add(edit, of: entries)
            }
        }
        for edit in edits {
            let mustStay = { (change: ObjectChange) in
                change.keepsStops(for: request, by: context.caller)
            }
            self.addDroppedBlocks(of: edit, from: start, mustStay)
            if hasSource { self.returning.add(edit, isSent: isSent, mustStay) }
        }
    }

    private mutating func addDroppedBlocks(
        of edit: EnvironmentEdit,
        from start: FlagStore,
        _ mustStay: (ObjectChange) -> @Sendable (ObjectRow) -> Bool
    ) {
        let index = edit.segments.base
        let changed = Set(edit.lists.map(\.object.shown.subject))
        for (key, change) in edit.flags.sorted(by: { $0.key < $1.key }) {
            guard let flag = start.flag(edit.place, key)?.flag, !flag.targeting.segmentKeys.isEmpty,
                let other = try? FlagDefinition(document: change.after)
            else { continue }
            let blocks = DroppedBlock.all(
                from: flag,
                to: Flag(unstored: other),
                index,
                isChanged: changed.contains
            )
            self.dropped[change.object] = blocks.isEmpty ? nil : blocks
            for key in blocks.flatMap(\.keys) {
                let whole = ChangedObject(.segment, key, in: edit.place.environment)
                self.passed[whole, default: .init(in: whole, mustStay: mustStay(change))]
                    .addMembers(in: index)
            }
        }
    }
}
