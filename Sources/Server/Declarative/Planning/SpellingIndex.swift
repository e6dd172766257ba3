package import Flags

/// The names in some objects, to find those that look the same and have other bytes.
///
/// `é` is one character, or `e` and an accent: people see no difference, but evaluation compares bytes.
package struct SpellingIndex {
    private struct Use {
        let name: String
        let place: String
    }

    /// By the name, which Swift takes for equal in each spelling.
    private var uses: [String: [Use]] = [:]

    /// Adds the names in an object's document; `place` names the object, such as `segment beta`.
    package mutating func add(_ document: Value, at place: String) {
        for name in Self.names(in: document)
        where self.uses[name]?.contains(where: { $0.name.isSame(as: name) }) != true {
            self.uses[name, default: []].append(Use(name: name, place: place))
        }
    }

    /// A warning for each name of a document that is known in another spelling.
    package func warnings(about document: Value, at place: String) -> [String] {
        var warnings: [String] = []
        for name in Self.names(in: document) {
            guard let other = self.uses[name]?.first(where: { !$0.name.isSame(as: name) }) else {
                continue
            }
            let warning =
                "'\(name)' in \(place) looks like a name in \(other.place), but its accents are "
                + "encoded differently, so one does not match the other: copy the name from one "
                + "place to the other"
            if !warnings.contains(where: { $0.isSame(as: warning) }) { warnings.append(warning) }
        }
        return warnings
    }

    /// Whether a document has a name that could have another spelling.
    package static func isWorthwhile(_ document: Value) -> Bool {
        !Self.names(in: document).isEmpty
    }

    /// What evaluation compares, but for ASCII, which has one spelling only.
    private static func names(in document: Value) -> [String] {
        guard case .object(let fields) = document else { return [] }
        var names: [String] = []
        for field in fields where !Self.shown.contains(field.name) {
            Self.add(field.value, to: &names)
        }
        return names
    }

    /// The members of an object that people read and evaluation does not.
    private static let shown: Set<String> = ["name", "description", "owner", "schema", "branding"]

    private static func add(_ value: Value, to names: inout [String]) {
        switch value {
        case .null, .bool, .number: break
        case .string(let text): if !text.utf8.allSatisfy({ $0 < 0x80 }) { names.append(text) }
        case .array(let elements): for element in elements { Self.add(element, to: &names) }
        case .object(let fields):
            // The value of a variation is served, not compared.
            for field in fields where field.name != "value" && field.name != "description" {
                Self.add(.string(field.name), to: &names)
                Self.add(field.value, to: &names)
            }
        }
    }
}
