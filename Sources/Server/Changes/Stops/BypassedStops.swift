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
        /// The change of the flag, or else one of a segment.
        let change: ObjectChange
        let bypass: SegmentBypass
        /// The first flag that passes it in this way.
        fileprivate let flag: FlagKey
        fileprivate let files: EnvironmentEdit

        var segment: ChangedObject {
            ChangedObject(.segment, self.bypass.key, in: self.files.place.environment)
        }

        /// The segments after the files.
        fileprivate var after: SegmentIndex { self.files.segments }

        /// The entries whose edit it would take back, if a person has made that.
        func entries(_ edit: SegmentBypass.Edit) -> Set<Value> {
            self.bypass.entries(edit, in: self.after)
        }

        /// The segments that the files create in its place, which a revert can bring back from the history.
        var created: [ChangedObject] {
            let keys = self.bypass.isDropped ? self.bypass.new.sorted() : []
            return keys.filter { self.after.base[$0] == nil }.map {
                ChangedObject(.segment, $0, in: self.files.place.environment)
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

    init(in edits: [EnvironmentEdit]) { for edit in edits { self.add(edit) } }

    private mutating func add(_ edit: EnvironmentEdit) {
        var known: Set<SegmentBypass> = []
        for key in edit.reached.sorted()
        where edit.store.flag(edit.place, key)?.flag.targeting.segmentKeys.isEmpty == false {
            guard let flag = edit.versions(of: key),
                let change = edit.flags[key] ?? edit.lists.first
            else { continue }
            for bypass in SegmentBypass.all(
                from: SegmentReach(of: flag.stored, in: edit.segments.base),
                to: SegmentReach(of: flag.after, in: edit.segments)
            ) where known.insert(bypass).inserted {
                self.passages.append(
                    Passage(change: change, bypass: bypass, flag: key, files: edit)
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
        guard let ids = edit == .addedRule ? entries.ruleTexts : entries.names else { return nil }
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
        let advice = self.remedy(for: edit) ?? "\(keeping) the segment that the files use\(command)"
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
            next: (self.remedy(for: edit) ?? "wait until it has run")
                + ", or cancel the schedule and make it again afterwards: bandera schedule cancel \(set)"
        )
    }

    private func opening(_ edit: SegmentBypass.Edit) -> String {
        let cause =
            switch edit == .removed ? nil : self.bypass.lead?.cause {
            case .attribute: "has a segment with another attribute, and might"
            case .narrower: "has a narrower rule for its segment, and might"
            case .group: "has more users ahead of its segment, and might"
            case .rollout: "has more users in a rollout that its segment does not limit, and might"
            case nil: "would"
            }
        return "\(self.files.refusal(for: self.flag)) \(cause)"
    }

    /// The advice unless other segments take the place of this one.
    private func remedy(for edit: SegmentBypass.Edit) -> String? {
        let key = self.bypass.key
        let exception =
            "turn the flag off for it by name, or for the segment: "
            + "'bandera flag off \(self.flag) --segment \(key) -e \(self.files.place)'"
        guard edit != .removed else { return nil }
        guard let lead = self.bypass.lead, !self.bypass.isDropped else {
            return self.bypass.isStop && self.bypass.new.isEmpty && edit != .excluded
                ? exception : nil
        }
        let off = self.files.versions(of: self.flag)?.after.offVariation ?? ""
        let first = "begin its rules with 'segment \(key) -> \(off)'"
        return switch lead.cause {
        case .attribute: "turn the flag off for it by name"
        case .narrower: exception
        case .group:
            "\(first), and replace the targets and overrides of companies and plans by rules"
        case .rollout: first
        case nil: "neither name it ahead of segment \(key), nor exclude it there"
        }
    }
}

extension Set<Value> {
    /// The first of these rules of a segment as people write them; `nil` for none.
    fileprivate var ruleTexts: String? {
        let document: Value = ["key": "rules", "rules": .array(Array(self))]
        let rules = (try? SegmentDefinition(document: document))?.rules ?? []
        return rules.isEmpty ? self.names : rules.map { "'\($0.text)'" }.sorted().shortList { $0 }
    }
}
