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
    /// The documents of the changed objects; null for a removed one.
    private let written: [ChangedObject: Value]

    /// - Parameter changes: those of stored objects that the files make.
    init(by changes: [ObjectChange], of organization: String, in store: FlagStore) {
        (self.store, self.organization) = (store, organization)
        self.written = Dictionary(changes.map { ($0.object, $0.after) }) { $1 }
    }

    /// The refusal for the first flag that passes an entry; `nil` if none does.
    func failure(for searches: [SegmentStopSearch]) -> FileFailure? {
        for search in searches.sorted(by: { $0.whole.subject < $1.whole.subject }) {
            let (key, place) = (search.whole.subject, self.place(of: search.whole))
            for name in self.store.flags(reachedFrom: [.segment(key)], in: place) {
                guard let flag = self.store.flag(place, name)?.flag,
                    case let passed = self.entries(of: search, passedBy: flag),
                    let first = passed.map(\.json).min()
                else { continue }
                let more = passed.count > 1 ? " and \(passed.count - 1) more" : ""
                return .conflict(
                    "nothing was changed: with these files, flag \(name) in \(place) would no longer be off "
                        + "for \(first)\(more), which somebody has put in segment \(key)",
                    next: "to keep that, copy it into the segment that the files use; "
                        + "to end it, take it out of segment \(key) first"
                )
            }
        }
        return nil
    }

    private func entries(of search: SegmentStopSearch, passedBy flag: Flag) -> [Value] {
        let (key, place) = (search.whole.subject, self.place(of: search.whole))
        let document = self.written[ChangedObject(.flag, flag.key.rawValue, in: place.environment)]
        guard document != .null else { return [] }
        let result = document.flatMap { try? FlagDefinition(document: $0) }.map(flag.with) ?? flag
        let stored = { self.store.segment(place, $0)?.definition }
        let changed = { (key: String) in
            self.written[ChangedObject(.segment, key, in: place.environment)]
                .flatMap { try? SegmentDefinition(document: $0) }
        }
        let before = SegmentReach(of: [flag], segment: stored)
        let after = SegmentReach(of: [result]) { changed($0) ?? stored($0) }
        return search.found.flatMap { name, found -> [Value] in
            let lacking = { (segments: [SegmentDefinition]) in
                let kept = Set(segments.flatMap { $0.document[name].arrayItems ?? [] })
                return found.entries.filter { !kept.contains($0) }
            }
            if name == SegmentStopSearch.excluded {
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
            guard let attribute = stored(key)?.attribute, document != nil else { return [] }
            let named = result.ids(givenBy: attribute).subtracting(flag.ids(givenBy: attribute))
            return found.entries.filter(named.contains)
        }
    }

    private func place(of object: ChangedObject) -> EnvironmentID {
        EnvironmentID(organization: self.organization, environment: object.environment)
    }
}

extension Flag {
    /// The values of an attribute that its overrides and targets give it to, ahead of all rules.
    fileprivate func ids(givenBy attribute: String) -> Set<Value> {
        let field = Target(variation: "", attribute: attribute, values: []).field
        return Set(
            FlagRanking(self).rows.filter {
                $0.share > .none && !$0.isMoved && $0.list?.field == field
            }
            .flatMap(\.ids).map(Value.string)
        )
    }
}
