internal import FlagStore
internal import Flags
internal import Ledger

/// The changes of the schedules that run before a request, as rows that are newer than the whole history.
///
/// A scheduled "off" thus holds against later files and promotions as a past one does.
struct ScheduledHistory {
    /// The state after those schedules.
    let store: FlagStore
    /// By flag or whole segment, the oldest first.
    private var rows: [ChangedObject: [ObjectRow]] = [:]

    /// - Parameter objects: the flags and whole segments whose rows are needed.
    init(
        of schedules: [StoredChangeSet],
        about objects: Set<ChangedObject>,
        in context: PlanningContext
    ) {
        var outlook = Outlook(context.shared)
        for stored in objects.isEmpty ? [] : schedules {
            let before = outlook.store
            var flags: [ChangedObject: (old: Flag?, new: Flag)] = [:]
            var lists: [ChangedObject: [(old: Segment?, new: Segment)]] = [:]
            for effect in outlook.run(Array(stored.parts), of: stored.set) ?? [] {
                if case .flag(let row) = effect {
                    let key = row.after.key
                    let object = ChangedObject(.flag, key.rawValue, in: row.environment.environment)
                    flags[object] = (before.flag(row.environment, key)?.flag, row.after)
                } else if case .segment(let place, let segment) = effect {
                    let key = segment.definition.wholeKey
                    lists[ChangedObject(.segment, key, in: place.environment), default: []]
                        .append((before.segment(place, segment.key), segment))
                }
            }
            for (object, flag) in flags where objects.contains(object) {
                self.rows[object, default: []].append(
                    ObjectRow(
                        of: stored.set,
                        action: flag.new.isArchived ? .archive : .update,
                        from: flag.old?.document ?? .null,
                        to: flag.new.document
                    )
                )
            }
            for (object, parts) in lists where objects.contains(object) {
                let rows = parts.map {
                    ($1.key, SegmentRow(before: $0?.document ?? .null, after: $1.document))
                }
                guard
                    let row = try? SegmentRow(joining: Dictionary(rows) { $1 }, of: object.subject)
                else { continue }
                self.rows[object, default: []].append(
                    ObjectRow(of: stored.set, action: .update, from: row.before, to: row.after)
                )
            }
        }
        self.store = outlook.store
    }

    /// The changes of a flag or of a whole segment, the newest first.
    func rows(of object: ChangedObject) -> [ObjectRow] { self.rows[object, default: []].reversed() }
}
