package import Flags

/// The settings of a node as one JSON object, put together from a file, variables and defaults.
package struct SettingsDocument {
    /// No variable of the command line starts like this, and none that Kubernetes makes for a service.
    static let variablePrefix = "BANDERA__"
    private static let depthMax = 8

    package private(set) var value: Value

    package init(_ value: Value = .object([])) { self.value = value }

    /// The setting at a path such as `web.address`; `null` if there is none.
    package subscript(path: String) -> Value {
        get { path.split(separator: ".").reduce(self.value) { Self.member(String($1), of: $0) } }
        set {
            let names = path.split(separator: ".").map(String.init)
            self.value = Self.setting(names[...], of: self.value, to: newValue)
        }
    }

    /// Gives a setting a value unless it has one.
    package mutating func suggest(_ path: String, _ text: String) {
        if self[path] == .null { self[path] = .string(text) }
    }

    /// Overrides settings with variables: `BANDERA__WEB__ADDRESS` is `web.address`.
    package mutating func apply(_ variables: [String: String]) throws(NodeError) {
        // An object comes before the variables of its members.
        for (name, text) in variables.sorted(by: { $0.key < $1.key })
        where name.hasPrefix(Self.variablePrefix) && !text.isEmpty {
            let names = name.dropFirst(Self.variablePrefix.count).lowercased()
                .split(separator: "__", omittingEmptySubsequences: false).map(String.init)
            try NodeConfiguration.require(
                !names.contains("") && names.count <= Self.depthMax,
                "the variable \(name) names no setting: write it like BANDERA__WEB__ADDRESS"
            )
            try NodeConfiguration.require(
                text.utf8.count <= NodeLimits.configurationBytesMax,
                "the variable \(name) is larger than \(NodeLimits.configurationBytesMax) bytes"
            )
            self.value = Self.setting(names[...], of: self.value, to: try Self.read(text, in: name))
        }
    }

    /// Replaces `placeholder` in all strings.
    mutating func replace(_ placeholder: String, with text: String) {
        func replaced(_ value: Value) -> Value {
            switch value {
            case .string(let string): .string(string.replacing(placeholder, with: text))
            case .array(let values): .array(values.map(replaced))
            case .object(let fields):
                .object(fields.map { Value.Field(name: $0.name, value: replaced($0.value)) })
            case .null, .bool, .number: value
            }
        }
        self.value = replaced(self.value)
    }

    /// Numbers stay strings: numeric settings accept those, and a name can consist of digits.
    private static func read(_ text: String, in variable: String) throws(NodeError) -> Value {
        let start = String(text.filter { !$0.isWhitespace }.prefix(2))
        let isJSON =
            ["true", "false", "null"].contains(text) || start.hasPrefix("\"")
            || ["{\"", "{}", "[\"", "[{", "[]"].contains(start)
        guard isJSON else { return .string(text) }
        do throws(FlagsError) {
            return try JSONReader.settings(Array(text.utf8))
        } catch {
            throw NodeError(.configuration, "the variable \(variable): \(error.message)")
        }
    }

    private static func member(_ name: String, of value: Value) -> Value {
        guard case .object(let fields) = value else { return .null }
        return fields.first { $0.name == name }?.value ?? .null
    }

    private static func setting(_ path: ArraySlice<String>, of old: Value, to new: Value) -> Value {
        guard let name = path.first else { return new }
        var fields: [Value.Field] = []
        if case .object(let all) = old { fields = all.filter { $0.name != name } }
        let value = Self.setting(path.dropFirst(), of: Self.member(name, of: old), to: new)
        return .object(value == .null ? fields : fields + [Value.Field(name: name, value: value)])
    }
}
