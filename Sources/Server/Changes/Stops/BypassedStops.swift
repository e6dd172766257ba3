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
        let bypass: SegmentBypass
        /// The first flag that passes it in this way.
        fileprivate let flag: FlagKey
        fileprivate let place: EnvironmentID
        /// The segments after the files.
        fileprivate let after: SegmentIndex

        /// The entries whose edit it would take back, if a person has made that.
        func entries(_ edit: SegmentBypass.Edit) -> Set<Value> {
            self.bypass.entries(edit, in: self.after)
        }

        /// The segments that the files create in its place, which a revert can bring back from the history.
        var created: [ChangedObject] {
            let keys = self.bypass.isDropped ? self.bypass.new.sorted() : []
            return keys.filter { self.after.base[$0] == nil }.map {
                ChangedObject(.segment, $0, in: self.place.environment)
            }
        }

        /// Those of the IDs that a schedule will edit which the flag would not follow.
        func passed(
            _ edit: SegmentBypass.Edit,
            among ids: Set<Value>,
            isPending: Bool = false
        )
            -> Set<Value>
        {
            self.bypass.passed(edit, among: ids, in: self.after, isPending: isPending)
                .union(edit == .removed ? self.bypass.held(among: ids, in: self.after) : [])
        }

        /// Those of some IDs that its successors have already, which drift can keep whatever the files say.
        func stored(among ids: Set<Value>) -> Set<Value> {
            self.bypass.held(among: ids, in: self.after.base)
        }

        /// All such IDs that it lacks.
        var copies: Set<Value> {
            guard self.bypass.isDropped else { return [] }
            return self.stored(among: self.bypass.entries(.removed, in: self.after.base))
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
        let before = SegmentIndex { store.segment(place, $0) }
        lazy var after = before.with(
            segments.compactMap { try? SegmentDefinition(document: $0.after) }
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
                for origin in [passage.segment] + passage.created {
                    let found = made[origin, default: []].flatMap { $0.found[edit]?.entries ?? [] }
                    let passed = found.isEmpty ? [] : passage.entries(edit).intersection(found)
                    if let failure = passage.failure(edit, of: passed, in: origin.subject) {
                        return failure
                    }
                }
                for ids in scheduled[passage.segment] ?? [] {
                    let passed = passage.passed(edit, among: ids.entries[edit] ?? [])
                    if let failure = passage.failure(edit, of: passed, by: ids.set) {
                        return failure
                    }
                }
            }
        }
        return nil
    }
}

extension BypassedStops.Passage {
    /// The refusal for the entries that somebody has edited in a segment; `nil` for none.
    fileprivate func failure(
        _ edit: SegmentBypass.Edit,
        of entries: Set<Value>,
        in origin: String
    ) -> FileFailure? {
        guard let ids = entries.names else { return nil }
        let (made, keeping, ending) =
            switch edit {
            case .excluded: ("excluded from", "exclude it from", "remove it from 'excluded' of")
            case .removed: ("taken out of", "leave it out of", "add it to")
            case .added, .addedRule: ("put in", "copy it into", "take it out of")
            }
        let state = self.bypass.isStop == [.added, .addedRule].contains(edit) ? "off" : "on"
        let attribute = self.after.base[self.bypass.key]?.attribute ?? ""
        let option = attribute.isEmpty || edit != .added ? "" : " --attribute \(attribute)"
        let command =
            switch edit {
            case .added: ", there or with 'segment add KEY\(option)'"
            case .excluded: ", under 'excluded', or turn the flag off for it"
            case .removed, .addedRule: ""
            }
        let advice = self.reordering(edit) ?? "\(keeping) the segment that the files use\(command)"
        return .conflict(
            "\(self.opening(edit)) no longer be \(state) for \(ids), which somebody has \(made) segment \(origin)",
            next: "to keep that, \(advice); to end it, \(ending) segment \(self.bypass.key) first, "
                + "or change the flag by hand"
        )
    }

    /// The same for those that a schedule will edit.
    fileprivate func failure(
        _ edit: SegmentBypass.Edit,
        of entries: Set<Value>,
        by set: Revision
    ) -> FileFailure? {
        guard let ids = entries.names else { return nil }
        let act =
            edit == .removed ? "removes from" : edit == .excluded ? "excludes from" : "adds to"
        return .conflict(
            "\(self.opening(edit)) not follow change set \(set) for \(ids), which it \(act) segment \(self.bypass.key)",
            next: (self.reordering(edit) ?? "wait until it has run")
                + ", or cancel the schedule and make it again afterwards: bandera schedule cancel \(set)"
        )
    }

    private func opening(_ edit: SegmentBypass.Edit) -> String {
        let lead = edit == .removed ? nil : self.bypass.lead
        let cause =
            lead?.isNarrower == true
            ? "a narrower rule for its segment" : "a new rule or company ahead"
        return "nothing was changed: with these files, flag \(self.flag) in \(self.place) "
            + (lead?.hasNewRule == true ? "has \(cause), and might" : "would")
    }

    /// The advice if the files only put users ahead of the segment.
    private func reordering(_ edit: SegmentBypass.Edit) -> String? {
        guard let lead = self.bypass.lead, edit != .removed else { return nil }
        guard !lead.isNarrower else {
            return "turn the flag off for it by name, and take it out of the segment"
        }
        return (lead.hasNewRule ? "put the new rule behind that of" : "name it nowhere ahead of")
            + " segment \(self.bypass.key)"
            + (lead.hasNewRule ? ", and state a company as such a rule" : "")
    }
}
