internal import BanderaClientProtocol
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Merging
internal import Service

/// The searches for the edits of segments that flags would no longer heed after some files.
struct BypassSearches: Sendable {
    /// For the entries that stay in a segment or out of it, and that a flag would pass.
    private(set) var passed: [ChangedObject: SegmentStopSearch] = [:]
    /// The same for edits that no files have decided: in the earlier life of a segment that they create, or beside a stored copy.
    private(set) var unseen: [ChangedObject: SegmentStopSearch] = [:]
    private(set) var lists = ScheduledLists()

    init() {}

    /// - Parameter time: that of the files; `nil` is now.
    init(
        among differences: [ObjectChange],
        of owner: String,
        for request: ApplyRequest,
        at time: Timestamp?,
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
    }
}
