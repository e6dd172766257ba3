internal import Advice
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
            ).mapValues { Array(Set($0)) }
            for name in self.store.flags(reachedFrom: [.segment(key)], in: place) {
                guard let flag = self.store.flag(place, name)?.flag,
                    let (list, passed) = self.entries(
                        of: whole,
                        passedBy: flag,
                        among: { found[$0] ?? [] }
                    ).min(by: { $0.key < $1.key }),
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
                    next:
                        "to keep that, \(keeping) the segment that the files use, and keep the order of the rules; "
                        + "to end it, \(ending) segment \(key) first, or change the flag by hand"
                )
            }
        }
        return nil
    }

    /// The entries of segments that a flag would pass, whoever has added them; nothing is read for a segment that it still heeds.
    func entries(passedBy flag: Flag, in environment: String) -> [ChangedObject: [String: [Value]]]
    {
        let place = EnvironmentID(organization: self.organization, environment: environment)
        let lookup = { self.store.segment(place, $0) }
        let reach = SegmentReach(of: [flag]) { lookup($0)?.definition }
        var passed: [ChangedObject: [String: [Value]]] = [:]
        for key in reach.stopping.union(reach.giving) {
            guard let segment = lookup(key)?.definition, segment.wholeKey == key else { continue }
            let object = ChangedObject(.segment, key, in: environment)
            let lists = self.entries(of: object, passedBy: flag) {
                SegmentStopSearch.list($0, of: segment.joined(lookup).document)
            }
            if !lists.isEmpty { passed[object] = lists }
        }
        return passed
    }

    /// - Parameter found: gives the entries that must stay, by the name of their list.
    private func entries(
        of segment: ChangedObject,
        passedBy flag: Flag,
        among found: @escaping (String) -> [Value]
    ) -> [String: [Value]] {
        let (key, place) = (segment.subject, self.place(of: segment))
        let document = self.flags[ChangedObject(.flag, flag.key.rawValue, in: place.environment)]
        guard document != .null else { return [:] }
        let result = document.flatMap { try? FlagDefinition(document: $0) }.map(flag.with) ?? flag
        let stored = { self.store.segment(place, $0)?.definition }
        let changed = { self.segments[ChangedObject(.segment, $0, in: place.environment)] }
        let before = SegmentReach(of: [flag], segment: stored)
        let after = SegmentReach(of: [result]) { changed($0) ?? stored($0) }
        func passed(_ name: String) -> [Value] {
            let lacking = { (segments: [SegmentDefinition]) -> [Value] in
                let kept = Set(segments.flatMap { SegmentStopSearch.list(name, of: $0.document) })
                return found(name).filter { !kept.contains($0) }
            }
            if name == ObjectFields.excluded {
                // An exclusion keeps nobody from a flag that no other segment gives in its place.
                let successors = after.givers(replacing: key, of: before).compactMap {
                    changed($0) ?? (before.giving.contains($0) ? nil : stored($0))
                }
                return successors.isEmpty ? [] : lacking(successors)
            }
            guard before.stopping.contains(key) else { return [] }
            let stops = after.stops(replacing: key, of: before)
            guard stops.contains(key) else {
                return lacking(stops.compactMap { changed($0) ?? stored($0) })
            }
            guard document != nil, name == ObjectFields.included else { return [] }
            let named = after.ids(passing: key, in: result).subtracting(
                before.ids(passing: key, in: flag)
            )
            return named.isEmpty ? [] : found(name).filter(named.contains)
        }
        return Dictionary(uniqueKeysWithValues: SegmentStopSearch.lists.map { ($0, passed($0)) })
            .filter { !$1.isEmpty }
    }

    private func place(of object: ChangedObject) -> EnvironmentID {
        EnvironmentID(organization: self.organization, environment: object.environment)
    }
}

extension FlagStore {
    /// Warns of the IDs that join a segment for which a flag is off, and that the flag names ahead of it.
    func warnings(aboutNamedIDsIn effects: [Effect], since before: FlagStore) -> [Phrase] {
        var joined: [EnvironmentID: [String: Set<Value>]] = [:]
        var left: [EnvironmentID: [String: Set<Value>]] = [:]
        for case .segment(let place, let segment) in effects {
            let (key, old) = (segment.definition.wholeKey, before.segment(place, segment.key))
            joined[place, default: [:]][key, default: []]
                .formUnion(segment.definition.included.lazy.map(Value.string))
            left[place, default: [:]][key, default: []]
                .formUnion((old?.definition.included ?? []).lazy.map(Value.string))
        }
        var warnings: [Phrase] = []
        for (place, lists) in joined {
            let lookup = { self.segment(place, $0)?.definition }
            for (key, ids) in lists {
                let new = ids.subtracting(left[place]?[key] ?? [])
                guard !new.isEmpty else { continue }
                for name in self.flags(reachedFrom: [.segment(key)], in: place).prefix(
                    ChangeImpact.flagsMax
                ) {
                    guard let flag = self.flag(place, name)?.flag, flag.isServing,
                        case let reach = SegmentReach(of: [flag], segment: lookup),
                        reach.stopping.contains(key),
                        case let named = reach.ids(passing: key, in: flag).intersection(new),
                        !named.isEmpty
                    else { continue }
                    warnings.append(
                        .namedIDsPass(name, named.map(\.json).sorted().shortList { $0 }, key)
                    )
                }
            }
        }
        return warnings.sorted { $0.english < $1.english }
    }
}
