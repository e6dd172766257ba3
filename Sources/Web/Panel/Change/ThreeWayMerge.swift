internal import BanderaCrypto
internal import Flags
internal import Markup

/// Merges a person's edit with changes that others saved meanwhile, field by field.
///
/// A form carries its base as one short hash per field, so that any node can merge it.
struct ThreeWayMerge {
    /// The hashes of the fields that the form was made from.
    private let base: Set<String>
    /// Decisions on conflicts: see `choice`.
    private let choices: Set<String>

    init(base: String, choices: [String]) {
        self.base = Set(base.split(separator: " ").map(String.init))
        self.choices = Set(choices)
    }

    /// The base of a form that edits an object.
    static func base(of object: some Documented) -> String {
        object.document.fields.flatMap { [$0.key, self.tag($0.key, $0.value)] }.sorted().joined(
            separator: " "
        )
    }

    /// A decision, which holds only as long as the other side keeps its value.
    static func choice(mine: Bool, _ name: String, theirs: Value) -> String {
        "\(mine ? "mine" : "theirs"):\(self.tag(name, theirs))"
    }

    private static func tag(_ name: String, _ value: Value) -> String {
        String(SHA256.hex(Array("\(name) \(value.json)".utf8)).prefix(12))
    }

    private func isUnchanged(_ name: String, _ value: Value) -> Bool {
        value == .null ? !self.base.contains(name) : self.base.contains(Self.tag(name, value))
    }

    /// Takes each field from the side that changed it.
    ///
    /// - Throws: `MergeConflict` if both changed a field, and nobody has chosen yet.
    func merge<Object: Documented>(
        _ edited: Object,
        with current: Object,
        by actor: String
    ) throws -> Object {
        let (mine, theirs) = (edited.document.fields, current.document.fields)
        var merged: [Value.Field] = []
        var conflicts: [MergeConflict.Field] = []
        for name in Set(mine.keys).union(theirs.keys).sorted() {
            let (my, their) = (mine[name] ?? .null, theirs[name] ?? .null)
            var value = their
            if my != their, !self.isUnchanged(name, my) {
                if self.isUnchanged(name, their)
                    || self.choices.contains(Self.choice(mine: true, name, theirs: their))
                {
                    value = my
                } else if !self.choices.contains(Self.choice(mine: false, name, theirs: their)) {
                    conflicts.append((name, my, their))
                }
            }
            if value != .null { merged.append(Value.Field(name: name, value: value)) }
        }
        guard conflicts.isEmpty else { throw MergeConflict(actor: actor, fields: conflicts) }
        return try Object(document: .object(merged))
    }
}

/// Fields that two people changed to different values.
struct MergeConflict: Error {
    typealias Field = (name: String, mine: Value, theirs: Value)

    /// Who saved last; may be empty.
    let actor: String
    let fields: [Field]
}

extension PanelForm {
    /// The hidden input that `merge` needs.
    static func base(_ object: some Documented) -> HTML {
        .hidden([("_base", ThreeWayMerge.base(of: object))])
    }

    /// Merges `edited`, which is `current` with the values of this form, with the changes of others.
    func merge<Object: Documented>(
        _ edited: Object,
        with current: Object,
        by actor: String = ""
    ) throws -> Object {
        guard self.has("_base") else { return edited }
        return try ThreeWayMerge(base: self["_base"], choices: self.choices).merge(
            edited,
            with: current,
            by: actor
        )
    }
}

extension Value {
    /// The members of an object; empty for other values.
    var fields: [String: Value] {
        guard case .object(let fields) = self else { return [:] }
        return Dictionary(fields.map { ($0.name, $0.value) }) { first, _ in first }
    }
}
