internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import Declarative
internal import FlagStore
internal import Flags
internal import Merging

/// Finds the edits of segments, made or scheduled by people, that flags would no longer heed after some files.
///
/// Drift keeps an entry in its segment, but not the rule that names the segment, so these refuse the files.
struct BypassedStops {
    /// A segment that a flag can pass.
    struct Passage {
        let segment: ChangedObject
        /// The change of the flag, or else one of a segment.
        let change: ObjectChange
        fileprivate let bypass: SegmentBypass
        /// The first flag that passes it in this way.
        fileprivate let flag: FlagKey
        fileprivate let place: EnvironmentID
        fileprivate let before: SegmentIndex
        fileprivate let after: SegmentIndex

        /// The entries whose edit it would take back, if a person has made that.
        var entries: [SegmentBypass.Edit: Set<Value>] {
            let all = SegmentBypass.Edit.allCases.map {
                ($0, self.bypass.entries($0, from: self.before, to: self.after))
            }
            return Dictionary(uniqueKeysWithValues: all.filter { !$1.isEmpty })
        }
    }

    private(set) var passages: [Passage] = []

    /// - Parameter changes: those of stored objects that the files make.
    init(by changes: [ObjectChange], of organization: String, in store: FlagStore) {
        let served = changes.filter { [.flag, .segment].contains($0.object.kind) }
        let places = Dictionary(grouping: served, by: \.object.environment)
        for (name, own) in places.sorted(by: { $0.key < $1.key }) {
            self.add(own, in: EnvironmentID(organization: organization, environment: name), store)
        }
    }

    private mutating func add(
        _ changes: [ObjectChange],
        in place: EnvironmentID,
        _ store: FlagStore
    ) {
        let segments = changes.filter { $0.object.kind == .segment }
        let flags = Dictionary(
            changes.filter { $0.object.kind == .flag }.map { (FlagKey($0.object.subject), $0) }
        ) { $1 }
        let users = store.flags(
            reachedFrom: segments.map { .segment($0.object.subject) },
            in: place
        )
        let lookup = { store.segment(place, $0) }
        let before = SegmentIndex(lookup)
        lazy var after = SegmentIndex(
            lookup,
            with: segments.compactMap { try? SegmentDefinition(document: $0.after) }
        )
        var known: Set<SegmentBypass> = []
        for key in Set(flags.keys).union(users).sorted() {
            guard let flag = store.flag(place, key)?.flag, !flag.targeting.segmentKeys.isEmpty,
                let change = flags[key] ?? segments.first, flags[key]?.after != .null
            else { continue }
            let result = flags[key].flatMap { try? FlagDefinition(document: $0.after) }
            for bypass in SegmentBypass.all(
                from: SegmentReach(of: flag, in: before),
                to: SegmentReach(of: result.map(flag.with) ?? flag, in: after)
            ) where known.insert(bypass).inserted {
                self.passages.append(
                    Passage(
                        segment: ChangedObject(.segment, bypass.key, in: place.environment),
                        change: change,
                        bypass: bypass,
                        flag: key,
                        place: place,
                        before: before,
                        after: after
                    )
                )
            }
        }
    }

    /// The refusal for the first flag that passes an edit; `nil` if none does.
    func failure(
        for searches: [SegmentStopSearch],
        scheduled: [ChangedObject: [ScheduledIDs]]
    ) -> FileFailure? {
        let made = Dictionary(grouping: searches, by: \.whole)
        for passage in self.passages {
            for edit in SegmentBypass.Edit.allCases {
                let found = made[passage.segment, default: []].flatMap {
                    $0.found[edit]?.entries ?? []
                }
                if let failure = passage.failure(edit, of: Set(found), by: nil) { return failure }
                for ids in scheduled[passage.segment] ?? [] {
                    let failure = passage.failure(edit, of: ids.entries[edit] ?? [], by: ids.set)
                    if let failure { return failure }
                }
            }
        }
        return nil
    }
}

extension BypassedStops.Passage {
    /// - Parameter set: the schedule that will make the edit; `nil` if it was made.
    fileprivate func failure(
        _ edit: SegmentBypass.Edit,
        of entries: Set<Value>,
        by set: Revision?
    ) -> FileFailure? {
        guard !entries.isEmpty,
            case let passed = self.bypass.passed(edit, among: entries, in: self.after),
            let first = passed.map(\.json).min()
        else { return nil }
        let (key, ids) = (
            self.bypass.key, first + (passed.count > 1 ? " and \(passed.count - 1) more" : "")
        )
        let start =
            "nothing was changed: with these files, flag \(self.flag) in \(self.place) "
            + (self.bypass.isBehindRule ? "has a new rule ahead, and might" : "would")
        let state = self.bypass.isStop == (edit == .removed) ? "on" : "off"
        if let set {
            let act = edit == .removed ? "removes from" : "adds to"
            return .conflict(
                "\(start) not follow change set \(set) for \(ids), which it \(act) segment \(key)",
                next: "wait until it has run, or cancel it and schedule it again for the segment "
                    + "that the files use: bandera schedule cancel \(set)"
            )
        }
        let (made, keeping, ending) =
            switch edit {
            case .excluded: ("excluded from", "exclude it from", "remove it from 'excluded' of")
            case .removed: ("taken out of", "leave it out of", "add it to")
            case .added, .addedRule: ("put in", "copy it into", "take it out of")
            }
        return .conflict(
            "\(start) no longer be \(state) for \(ids), which somebody has \(made) segment \(key)",
            next:
                "to keep that, \(keeping) the segment that the files use, and keep the order of the rules; "
                + "to end it, \(ending) segment \(key) first, or change the flag by hand"
        )
    }
}

extension FlagStore {
    /// Warns of the IDs that join a segment for which a flag is off, and that the flag names ahead of it.
    func warnings(aboutNamedIDsIn effects: [Effect], since before: FlagStore) -> [Phrase] {
        var changed: [EnvironmentID: [SegmentDefinition]] = [:]
        for case .segment(let place, let segment) in effects {
            changed[place, default: []].append(segment.definition)
        }
        var warnings: [Phrase] = []
        for (place, segments) in changed {
            let index = SegmentIndex { self.segment(place, $0) }
            for (key, parts) in Dictionary(grouping: segments, by: \.wholeKey) {
                let old = parts.flatMap { before.segment(place, $0.key)?.definition.included ?? [] }
                lazy var new = IDSet(parts.flatMap(\.included)).values.subtracting(
                    IDSet(old).values
                )
                for name in self.flags(reachedFrom: [.segment(key)], in: place).prefix(
                    ChangeImpact.flagsMax
                ) {
                    guard let flag = self.flag(place, name)?.flag, flag.isServing,
                        case let reach = SegmentReach(of: flag, in: index),
                        reach.stopping.contains(key),
                        case let named = reach.ids(passing: key, among: new), !named.isEmpty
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
