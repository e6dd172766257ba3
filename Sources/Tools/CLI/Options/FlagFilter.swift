internal import BanderaClientProtocol
internal import Flags
internal import Service

/// Conditions on the fields of a flag: `status=active`, or `owner` for any owner.
struct FlagFilter {
    private let conditions: [(field: Flag.Field, text: String?)]
    /// The filters that nodes know, too; those of earlier releases ignore them.
    var query = FlagQuery()
    /// What the key, the name or the description must contain, in lower case.
    ///
    /// Narrower than the query's search for words: scripts act on the flags that they find.
    var text = ""
    /// The moment of the state that the query names.
    var time = Timestamp(milliseconds: 0)

    /// Reads conditions; fields have the names of the JSON output.
    init(_ texts: [String]) throws(CommandFailure) {
        var conditions: [(Flag.Field, String?)] = []
        for text in texts {
            let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            let name = (parts.first ?? "").trimmingSpaces
            guard let field = Flag.Field(rawValue: name) else {
                throw .usage(
                    "unknown flag field '\(name)': expected "
                        + "\(Flag.Field.inOrder.map(\.rawValue).joined(separator: ", "))"
                )
            }
            conditions.append((field, parts.count > 1 ? parts[1].trimmingSpaces : nil))
        }
        self.conditions = conditions
    }

    /// Whether the conditions ask for archived flags.
    var wantsArchived: Bool {
        self.query.state == .archived
            || self.conditions.contains { condition in
                condition.field == .archived
                    && condition.text.map { Self.has(.bool(true), $0) } ?? true
            }
    }

    /// Whether a flag meets all of them.
    func admits(_ flag: Flag) -> Bool {
        guard self.query.admits(flag, at: self.time) else { return false }
        let texts = [flag.key.rawValue, flag.name, flag.description]
        guard self.text.isEmpty || texts.contains(where: { $0.lowercased().contains(self.text) })
        else { return false }
        return self.conditions.allSatisfy { condition in
            let value = flag.value(of: condition.field)
            guard let text = condition.text else {
                return value != .bool(false) && !FlagRendering.cell(value).isEmpty
            }
            return Self.has(value, text)
        }
    }

    /// Whether a value equals `text`, ignoring case.
    ///
    /// A list or an object matches if one of its values does.
    private static func has(_ value: Value, _ text: String) -> Bool {
        switch value {
        case .null: return text.isEmpty
        case .bool(let bool):
            return (bool ? ["true", "yes"] : ["false", "no"]).contains(text.lowercased())
        case .number(let number): return number == Double(text)
        case .array(let elements):
            return elements.isEmpty ? text.isEmpty : elements.contains { self.has($0, text) }
        case .object(let members):
            return FlagRendering.cell(value) == text
                || members.contains { self.has($0.value, text) }
        case .string(let own):
            if own[...].trimmingSpaces.lowercased() == text.lowercased() { return true }
            guard let moment = try? Timestamp(parsing: own) else { return false }
            return moment == (try? Timestamp(parsing: text))
        }
    }
}
