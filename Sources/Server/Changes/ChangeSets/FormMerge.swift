internal import Advice
internal import BanderaCrypto
internal import BanderaReleases
internal import Declarative
package import Flags
internal import Merging

/// Merges a person's edit with changes that others saved meanwhile, by field, and in the lists of flags and segments by element.
///
/// A form carries its base as one short hash of each, so that any node can merge it.
package struct FormMerge {
    /// The hashes of the fields that the form was made from.
    private let base: Set<String>
    /// Decisions on conflicts: see `choice`.
    private let choices: Set<String>

    package init(base: String, choices: [String]) {
        self.base = Set(base.split(separator: " ").map(String.init))
        self.choices = Set(choices)
    }

    /// The base of a form that edits an object.
    ///
    /// - Parameter editsLists: whether the form has the lists of a flag or a segment.
    package static func base(of object: some Documented, editsLists: Bool = false) -> String {
        self.members(of: object).flatMap { name, value in
            let list = editsLists && ObjectFields.isList(name) ? value.arrayItems : nil
            return [name, self.tag(name, value)]
                + (list.map { ["\(name)=\(ListDigest(of: $0).text)"] } ?? [])
        }.sorted().joined(separator: " ")
    }

    /// A decision, which holds only as long as the other side keeps its value.
    package static func choice(mine: Bool, _ name: String, theirs: Value) -> String {
        "\(mine ? "mine" : "theirs"):\(self.tag(name, theirs))"
    }

    private static func members(of object: some Documented) -> [String: Value] {
        object.document.fields.filter { $0.value != .null }
    }

    private static func tag(_ name: String, _ value: Value) -> String {
        String(SHA256.hex(Array("\(name) \(value.json)".utf8)).prefix(12))
    }

    private func isBase(_ name: String, _ value: Value?) -> Bool {
        value.map { self.base.contains(Self.tag(name, $0)) } ?? !self.base.contains(name)
    }

    /// Takes each field from the side that changed it.
    ///
    /// - Throws: `MergeConflict` if both changed a field, and nobody has chosen yet.
    package func merge<Object: Documented>(
        _ edited: Object,
        with current: Object,
        by actor: String
    ) throws -> Object {
        try self.merge(edited, with: current, by: actor, in: nil) { _, _ in nil }
    }

    /// The same for a flag, whose lists conflict only if both changed one element.
    package func merge(_ edited: FlagDefinition, with flag: Flag) throws -> FlagDefinition {
        try self.merge(edited, with: flag.definition, by: flag.updatedBy, in: flag) { mine, base in
            // The rules of a form still store the groups of the earlier rollout.
            guard mine.rollout == base.rollout || !flag.targeting.storesGroups else { return nil }
            let merge = FlagMerge(mine: mine, theirs: flag, base: base)
            return merge.conflicts.isEmpty ? merge.merged : nil
        }
    }

    /// The same for a segment.
    package func merge(
        _ edited: SegmentDefinition,
        with segment: Segment
    ) throws -> SegmentDefinition {
        try self.merge(edited, with: segment.definition, by: segment.updatedBy, in: nil) {
            mine,
            base in
            let merge = SegmentMerge(mine: mine, theirs: segment.definition, base: base)
            return merge.overlap == .conflict ? nil : merge.merged
        }
    }

    /// - Parameter byElement: merges an edit with the current object; `nil` if it cannot.
    private func merge<Object: Documented>(
        _ edited: Object,
        with current: Object,
        by actor: String,
        in flag: Flag?,
        byElement: (_ mine: Object, _ base: Object) -> Object?
    ) throws -> Object {
        var mine = Self.members(of: edited)
        let theirs = Self.members(of: current)
        var merge = ThreeWayMerge(mine: mine, theirs: theirs, isBase: self.isBase)
        var base = theirs
        var (open, lists): ([MergeConflict.Field], [MergeConflict.Field]) = ([], [])
        let sent = self.base.compactMap { $0.firstIndex(of: "=").map($0.prefix(upTo:)) }.map(
            String.init
        )
        for name in Set(mine.keys).union(theirs.keys).union(sent).sorted() {
            let field = (name: name, mine: mine[name] ?? .null, theirs: theirs[name] ?? .null)
            guard !self.isBase(name, theirs[name]) else { continue }
            guard !self.isBase(name, mine[name]) else {
                base[name] = mine[name]
                continue
            }
            let keepsMine = [true, false].first {
                self.choices.contains(Self.choice(mine: $0, name, theirs: field.theirs))
            }
            if keepsMine == true { merge.merged[name] = mine[name] }
            let isOpen = merge.conflicts.contains(name) && keepsMine == nil
            if let list = self.baseList(of: field, keepsMine: keepsMine, in: flag) {
                base[name] = .array(list)
                if isOpen { lists.append(field) }
            } else if isOpen {
                open.append(field)
            } else if keepsMine == false {
                mine[name] = theirs[name]
            }
        }
        guard open.isEmpty else { throw MergeConflict(actor: actor, fields: open) }
        if base != theirs, let own = try? Object(members: mine),
            let old = try? Object(members: base), let merged = byElement(own, old)
        {
            return merged
        }
        guard lists.isEmpty else { throw MergeConflict(actor: actor, fields: lists) }
        return try Object(members: merge.merged)
    }

    /// The list that the form was made from; `nil` if it is unknown, or if both sides changed an element and nobody has chosen.
    private func baseList(
        of field: MergeConflict.Field,
        keepsMine: Bool?,
        in flag: Flag?
    ) -> [Value]? {
        let start = "\(field.name)="
        let text = self.base.first { $0.hasPrefix(start) }?.dropFirst(start.count)
        guard ObjectFields.isList(field.name), text != nil || !self.base.contains(field.name) else {
            return nil
        }
        let sides = [field.mine, field.theirs].map { $0.arrayItems ?? [] }
        let (list, isContested) = ListDigest(text: String(text ?? ""))
            .base(
                of: sides[keepsMine == false ? 1 : 0],
                sides[keepsMine == false ? 0 : 1],
                elsewhere: flag?.items(standingFor: field.name) ?? []
            )
        return isContested && keepsMine == nil ? nil : list
    }
}

/// Fields that two people changed to different values.
package struct MergeConflict: Error {
    package typealias Field = (name: String, mine: Value, theirs: Value)

    /// Who saved last; may be empty.
    package let actor: String
    package let fields: [Field]
}

extension Documented {
    /// Reads the object that has these members.
    init(members: [String: Value]) throws {
        try self.init(document: .object(of: members))
    }
}
