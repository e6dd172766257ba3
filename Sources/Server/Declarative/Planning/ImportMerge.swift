internal import Advice
internal import BanderaClientProtocol
internal import Flags
internal import Merging

/// Merges an import with what was edited since an earlier one.
struct ImportMerge {
    private(set) var desired: DesiredState
    private let overwrites: Bool
    /// What has changed in the source and cannot be taken.
    private var conflicts: [String] = []
    private var canOverwrite = false
    /// What differs from the source only by edits here.
    private var edited: [String] = []
    private var leftBehind: [String] = []

    /// Throws if there are conflicts, unless the request is partial.
    init(
        _ imported: DesiredState,
        into current: CurrentState,
        for request: ApplyRequest
    ) throws(FileFailure) {
        guard !request.prune else { throw .invalid("an import cannot prune") }
        (self.desired, self.overwrites) = (imported, request.overwrites)
        let disabled = Self.disabled(Set(request.disabled), in: current)
        self.leftBehind = Self.leftBehind(by: imported.flags + disabled, in: current)
        self.desired.environments.removeAll { current.environments[$0.id] != nil }
        self.desired.segments = imported.segments.compactMap { item in
            let (key, place) = (item.definition.key, item.environment)
            guard let present = current.segments[place]?[key] else { return item }
            return self.merged(item.definition, into: present.definition, "segment \(place)/\(key)")
                .map { DesiredState.PlacedSegment(environment: place, definition: $0) }
        }
        self.desired.flags = (imported.flags + disabled).compactMap { item in
            guard let present = current.flags[item.environment]?[item.definition.key] else {
                var new = item
                new.definition.takeMark(from: item.definition)
                return new
            }
            return self.merged(item, into: present)
        }
        guard self.conflicts.isEmpty || request.partial else {
            throw .conflict(
                "nothing was changed: " + Self.list(self.conflicts, separator: "; "),
                next: "make the import partial to leave these as they are"
                    + (self.canOverwrite ? ", or overwrite what was edited here" : "")
            )
        }
    }

    var warnings: [String] {
        let edited =
            self.edited.isEmpty
            ? []
            : [
                "edited here, so users can get other values than in the source: \(Self.list(self.edited))"
            ]
        return self.conflicts.map { "\($0), and stays as it is" } + edited + self.leftBehind
    }

    /// Steps that first take out the prerequisites on variations that the import renames; a later step sets them anew.
    static func detaching(
        before steps: [ApplyStep],
        in current: CurrentState
    ) throws(FileFailure) -> [ApplyStep] {
        let updates = steps.compactMap { step in
            step.environment.flatMap { place in step.definition.map { (place, $0) } }
        }
        let names = Dictionary(updates.map { ("\($0)/\($1.key)", $1.variations.map(\.name)) }) {
            first,
            _ in first
        }
        var detaching: [ApplyStep] = []
        for (place, wanted) in updates {
            guard let present = current.flags[place]?[wanted.key],
                wanted.targeting.prerequisites != present.targeting.prerequisites
            else { continue }
            var detached = DesiredState.PlacedFlag(
                environment: place,
                definition: present.definition
            )
            detached.definition.targeting.prerequisites.removeAll { needed in
                names["\(place)/\(needed.flag)"].map { !needed.variations.allSatisfy($0.contains) }
                    ?? false
            }
            detaching += try ApplyPlan.flag(detached, present)
        }
        return detaching
    }

    private mutating func merged(
        _ item: DesiredState.PlacedFlag,
        into present: Flag
    ) -> DesiredState.PlacedFlag? {
        let name = "flag \(item.environment)/\(present.key)"
        guard !present.isArchived else {
            self.conflicts.append(
                "\(name) is archived here (unarchive it, or undo the change set that archived it)"
            )
            return nil
        }
        var locks: [ImportedPart: String] = [:]
        if present.status == .rolledBack { locks[.state] = "was rolled back here" }
        if present.release != nil || present.phase != nil {
            locks[.behavior] = "has a running release or experiment"
        }
        return self.merged(item.definition, into: present.definition, name, locks: locks).map {
            var item = item
            item.definition = $0
            return item
        }
    }

    /// `nil` if it stays as it is; `locks` say why parts cannot even be overwritten.
    private mutating func merged<Item: Importable>(
        _ wanted: Item,
        into present: Item,
        _ name: String,
        locks: [ImportedPart: String] = [:]
    ) -> Item? {
        guard var mark = wanted.mark else { return wanted }
        let earlier = present.mark?.fingerprints
        let own = present.fingerprints
        // An unchanged source in a newer form is no conflict: what cannot take that form keeps the old one.
        let behavior = ImportedPart.behavior.rawValue
        if let base = earlier?[behavior], wanted.marks.first?.fingerprints[behavior] == base,
            locks[.behavior] != nil || own[behavior] != base && !self.overwrites
        {
            mark.fingerprints[behavior] = base
        }
        let parts = { (prints: [Substring]) in
            Dictionary(uniqueKeysWithValues: zip(ImportedPart.allCases, prints))
        }
        let merge = ThreeWayMerge(mine: parts(mark.fingerprints), theirs: parts(own)) {
            earlier?[$0.rawValue] == $1
        }
        var merged = present
        var isChanged = false
        var isEdited = false
        var conflict: String?
        for part in ImportedPart.allCases
        where own[part.rawValue] != mark.fingerprints[part.rawValue] {
            let base = earlier?[part.rawValue]
            guard part != .words || wanted.hasWords else {
                mark.fingerprints[part.rawValue] = base ?? own[part.rawValue]
                continue
            }
            let isOnlyInSource = merge.merged[part] != own[part.rawValue]
            if locks[part] == nil, isOnlyInSource || self.overwrites && part != .words {
                merged.take(part, from: wanted)
                isChanged = true
            } else if part != .words, !isOnlyInSource, !merge.conflicts.contains(part) {
                isEdited = true
            } else if part != .words {
                let cause =
                    base == nil
                    ? "differs, and has no mark of an import"
                    : "has changed both here and in the source"
                conflict = locks[part].map { "has changed in the source, but \($0)" } ?? cause
                mark.fingerprints[part.rawValue] = base ?? ""
                self.canOverwrite = self.canOverwrite || locks[part] == nil
            }
        }
        if let conflict {
            self.conflicts.append("\(name) \(conflict)")
        } else if isEdited {
            self.edited.append(name)
        }
        guard earlier != nil || conflict == nil, isChanged || earlier != mark.fingerprints else {
            return nil
        }
        return merged.marked(with: mark)
    }

    /// The flags of an earlier import among those with these names, with only their state changed.
    private static func disabled(
        _ names: Set<String>,
        in current: CurrentState
    ) -> [DesiredState.PlacedFlag] {
        let found = current.flags.flatMap { place, flags in
            flags.values.compactMap { flag -> DesiredState.PlacedFlag? in
                guard names.contains("\(place)/\(flag.key)"), !flag.isArchived,
                    var mark = flag.definition.mark
                else { return nil }
                var definition = flag.definition
                definition.enabled = false
                let state = ImportedPart.state.rawValue
                mark.fingerprints[state] = definition.fingerprints[state]
                return DesiredState.PlacedFlag(
                    environment: place,
                    definition: definition.marked(with: mark)
                )
            }
        }
        return found.sorted {
            ($0.environment.description, $0.definition.key) < (
                $1.environment.description, $1.definition.key
            )
        }
    }

    /// Warnings about the flags of an earlier import that this one does not have.
    private static func leftBehind(
        by flags: [DesiredState.PlacedFlag],
        in current: CurrentState
    ) -> [String] {
        guard let system = flags.first?.definition.mark?.system else { return [] }
        return Set(flags.map(\.environment)).sorted { $0.description < $1.description }.compactMap {
            place in
            let keys = Set(flags.filter { $0.environment == place }.map(\.definition.key))
            let others = (current.flags[place] ?? [:]).values.filter {
                !$0.isArchived && !keys.contains($0.key) && $0.definition.mark?.system == system
            }
            guard !others.isEmpty else { return nil }
            return
                "these flags of \(place) are only in an earlier import, and go on serving its rules; "
                + "if they are gone or off in \(system), archive them: \(self.list(others.map(\.key.rawValue).sorted()))"
        }
    }

    private static func list(_ names: [String], separator: String = ", ") -> String {
        let shown = names.prefix(FileLimits.problemsShownMax)
        return
            (shown + (shown.count < names.count ? ["and \(names.count - shown.count) more"] : []))
            .joined(separator: separator)
    }
}
