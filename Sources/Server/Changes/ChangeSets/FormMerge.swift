internal import Advice
internal import BanderaCrypto
package import Flags
internal import Merging

/// Merges a person's edit with changes that others saved meanwhile, field by field.
///
/// A form carries its base as one short hash per field, so that any node can merge it.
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
    package static func base(of object: some Documented) -> String {
        self.members(of: object).flatMap { [$0.key, self.tag($0.key, $0.value)] }.sorted().joined(
            separator: " "
        )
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
        let mine = Self.members(of: edited)
        let theirs = Self.members(of: current)
        var merge = ThreeWayMerge(mine: mine, theirs: theirs, isBase: self.isBase)
        var open: [MergeConflict.Field] = []
        for name in merge.conflicts.sorted() {
            let their = theirs[name] ?? .null
            if self.choices.contains(Self.choice(mine: true, name, theirs: their)) {
                merge.merged[name] = mine[name]
            } else if !self.choices.contains(Self.choice(mine: false, name, theirs: their)) {
                open.append((name, mine[name] ?? .null, their))
            }
        }
        guard open.isEmpty else { throw MergeConflict(actor: actor, fields: open) }
        return try Object(members: merge.merged)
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
        let fields = members.sorted { $0.key < $1.key }.map { Value.Field(name: $0, value: $1) }
        try self.init(document: .object(fields))
    }
}
