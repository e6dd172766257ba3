internal import BanderaClientProtocol
internal import BanderaReleases
internal import Declarative
internal import FlagStore
internal import Flags
internal import Merging

/// Finds the entries by which people keep a flag from somebody in a segment, and that the flag would no longer heed.
///
/// Drift keeps an entry in its segment, but not the rule that names the segment, so these refuse the files.
struct BypassedStops {
    private let store: FlagStore
    private let organization: String
    /// The documents of the changed flags; null for a removed one.
    private var flags: [ChangedObject: Value] = [:]
    /// The changed segments that remain.
    private var segments: [ChangedObject: SegmentDefinition] = [:]

    /// - Parameter changes: those of stored objects that the files make.
    init(by changes: [ObjectChange], of organization: String, in store: FlagStore) {
        (self.store, self.organization) = (store, organization)
        for change in changes {
            switch change.object.kind {
            case .flag: self.flags[change.object] = change.after
            case .segment: self.segments[change.object] = try? .init(document: change.after)
            default: break
            }
        }
    }

    /// The refusal for the first flag that passes an entry; `nil` if none does.
    func failure(for searches: [SegmentStopSearch]) -> FileFailure? {
        let wholes = Dictionary(grouping: searches, by: \.whole)
        for (whole, parts) in wholes.sorted(by: { $0.key.subject < $1.key.subject }) {
            let (key, place) = (whole.subject, self.place(of: whole))
            let found = Dictionary(
                parts.flatMap { $0.found.mapValues(\.entries) }.map { ($0, $1) },
                uniquingKeysWith: +
            )
            for name in self.store.flags(reachedFrom: [.segment(key)], in: place) {
                guard let flag = self.store.flag(place, name)?.flag,
                    let (list, passed) = self.entries(found, of: whole, passedBy: flag)
                        .filter({ !$1.isEmpty }).min(by: { $0.key < $1.key }),
                    let first = passed.map(\.json).min()
                else { continue }
                let more = passed.count > 1 ? " and \(passed.count - 1) more" : ""
                let (edit, keeping, ending) =
                    list == ObjectFields.excluded
                    ? ("excluded from", "exclude it from", "remove it from 'excluded' of")
                    : ("put in", "copy it into", "take it out of")
                return .conflict(
                    "nothing was changed: with these files, flag \(name) in \(place) would no longer be off "
                        + "for \(first)\(more), which somebody has \(edit) segment \(key)",
                    next: "to keep that, \(keeping) the segment that the files use; "
                        + "to end it, \(ending) segment \(key) first"
                )
            }
        }
        return nil
    }

    /// - Parameter found: the entries that must stay, by the name of their list.
    private func entries(
        _ found: [String: [Value]],
        of segment: ChangedObject,
        passedBy flag: Flag
    ) -> [String: [Value]] {
        let (key, place) = (segment.subject, self.place(of: segment))
        let document = self.flags[ChangedObject(.flag, flag.key.rawValue, in: place.environment)]
        guard document != .null else { return [:] }
        let result = document.flatMap { try? FlagDefinition(document: $0) }.map(flag.with) ?? flag
        let stored = { self.store.segment(place, $0)?.definition }
        let changed = { self.segments[ChangedObject(.segment, $0, in: place.environment)] }
        let before = SegmentReach(of: [flag], segment: stored)
        let after = SegmentReach(of: [result]) { changed($0) ?? stored($0) }
        func passed(_ entries: [Value], of name: String) -> [Value] {
            let lacking = { (segments: [SegmentDefinition]) in
                let kept = Set(segments.flatMap { SegmentStopSearch.list(name, of: $0.document) })
                return entries.filter { !kept.contains($0) }
            }
            if name == ObjectFields.excluded {
                // An exclusion keeps nobody from a flag that no other segment gives in its place.
                guard before.giving.contains(key), !after.giving.contains(key),
                    case let successors = after.giving.compactMap(changed), !successors.isEmpty
                else { return [] }
                return lacking(successors)
            }
            guard before.stopping.contains(key) else { return [] }
            guard after.stopping.contains(key) else {
                return lacking(after.stopping.compactMap { changed($0) ?? stored($0) })
            }
            guard let field = stored(key)?.field, document != nil else { return [] }
            let named = result.ids(givenIn: field).subtracting(flag.ids(givenIn: field))
            return entries.filter(named.contains)
        }
        return Dictionary(
            uniqueKeysWithValues: found.map { ($0, passed($1, of: $0)) }
        )
    }

    private func place(of object: ChangedObject) -> EnvironmentID {
        EnvironmentID(organization: self.organization, environment: object.environment)
    }
}

extension Flag {
    /// The values of a field that its overrides and targets give it to, ahead of all rules.
    fileprivate func ids(givenIn field: String) -> Set<Value> {
        Set(
            FlagRanking(self).rows.filter {
                $0.share > .none && !$0.isMoved && $0.list?.field == field
            }
            .flatMap(\.ids).map(Value.string)
        )
    }
}
