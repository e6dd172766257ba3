/// The difference between two states of an object.
package struct Difference: Equatable, Sendable {
    /// `flag` or an `ObjectHistoryRow.Kind`.
    package let kind: String
    /// Its key or id.
    package let subject: String
    /// Null if the object did not exist.
    package let before: Value
    /// Null if the object no longer exists.
    package let after: Value
    /// The fields that differ.
    package let entries: [DocumentDiff.Entry]

    package init(kind: String, subject: String, before: Value, after: Value) {
        self.kind = kind
        self.subject = subject
        self.before = before
        self.after = after
        self.entries = DocumentDiff(from: before, to: after).entries.filter { entry in
            !Self.unsaid.contains(entry.path)
        }
    }

    /// Whether nothing differs.
    package var isEmpty: Bool { self.entries.isEmpty }

    /// Fields that every change sets.
    private static let unsaid: Set<String> = ["revision", "updated_at", "updated_by"]
}

extension Difference: JSONAnswer {
    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("kind", self.kind)
        json.member("subject", self.subject)
        json.member("differences", self.entries)
        json.endObject()
    }
}
