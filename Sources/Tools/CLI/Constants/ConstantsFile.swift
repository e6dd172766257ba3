internal import Flags

/// A source file with a typed constant for each flag, whose default is the flag's off variation.
struct ConstantsFile {
    /// The name of a flag's constant.
    struct Constant {
        let name: String
        let flag: Flag
    }

    let constants: [Constant]
    private let language: SourceLanguage
    private let package: String

    /// Names the `flags` among all `keys` of the environment, so that a filter changes no name.
    init(_ flags: [Flag], among keys: [FlagKey], in language: SourceLanguage, package: String) {
        let namesakes = Dictionary(grouping: keys, by: language.name)
        self.language = language
        self.package = package
        self.constants = flags.map { flag in
            let name = language.name(of: flag.key)
            let isShared = namesakes[name, default: []].count > 1
            return Constant(name: isShared ? language.distinctName(of: flag.key) : name, flag: flag)
        }
    }

    var text: String {
        let head = """
            \(self.language.header)
            \(self.language.comment) Commit this file, so that bandera flag references finds the uses of its constants.
            """
        let declarations = self.constants.map(self.declaration)
        let end = self.language == .java ? "\n}" : ""
        return ([head] + self.preamble + declarations).joined(separator: "\n\n") + end
    }

    /// Only the imports that are used: Go and linters reject others.
    private var preamble: [String] {
        let types = Set(self.constants.map(\.flag.definition.servedType))
        switch self.language {
        case .java:
            return ["package \(self.package);"] + (types.isEmpty ? [] : ["import bandera.Flag;"])
                + [
                    "/** The flags of the environment. */\npublic final class Flags {\n    private Flags() {}"
                ]
        case _ where types.isEmpty: return self.language == .go ? ["package \(self.package)"] : []
        case .typescript:
            let names = types.contains(.object) ? "Flag, JSONValue" : "Flag"
            return ["import type { \(names) } from \"@bandera/node\";"]
        case .python:
            let names = types.contains(.string) ? "Final, Literal" : "Final"
            return ["from typing import \(names)", "import bandera"]
        case .go: return ["package \(self.package)", "import bandera \"bandera.example/sdk\""]
        case .swift: return ["import BanderaClient"]
        }
    }

    private func declaration(_ constant: Constant) -> String {
        let (name, flag, language) = (constant.name, constant.flag, self.language)
        let (key, type) = (language.quoted(flag.key.rawValue), self.type(of: flag))
        let off = flag.variation(named: flag.offVariation)?.value ?? .null
        let value =
            switch (flag.definition.servedType, off) {
            case (.integer, _): off.json + (language == .java ? "L" : "")
            case (.boolean, _) where language == .java: off.json
            case (.string, .string(let text)): language.quoted(text)
            // In Python, the type of the default selects the getter.
            case (.float, .number(let number)): number.description
            default: language.literal(off)
            }
        let title = flag.name.isEmpty || flag.name == flag.key.rawValue ? "." : ": \(flag.name)"
        let comment = language.documentation("\(name) is the flag \(flag.key)\(title)")
        return switch language {
        case .typescript:
            "\(comment)\nexport const \(name): Flag<\(type)> = { key: \(key), default: \(value) };"
        case .python:
            "\(comment)\n\(name): Final[bandera.Flag[\(type)]] = bandera.Flag(\(key), \(value))"
        case .go: "\(comment)\nvar \(name) = bandera.\(type){Key: \(key), Default: \(value)}"
        case .java:
            """
                \(comment)
                public static final Flag<\(type)> \(name) = Flag.of\(type == "Object" ? "Json" : type)(\(key), \(value));
            """
        case .swift:
            """
            extension TypedFlagKey<\(type)> {
                \(comment)
                static let \(name) = TypedFlagKey(\(key), default: \(value))
            }
            """
        }
    }

    private func type(of flag: Flag) -> String {
        var seen: Set<[UInt8]> = []
        let values = flag.variations.map { self.language.literal($0.value) }
            .filter { seen.insert(Array($0.utf8)).inserted }
        let (union, list) = (values.joined(separator: " | "), values.joined(separator: ", "))
        let names: (typescript: String, python: String, go: String, java: String, swift: String) =
            switch flag.definition.servedType {
            case .boolean: ("boolean", "bool", "BoolFlag", "Boolean", "Bool")
            case .string: (union, "Literal[\(list)]", "StringFlag", "String", "String")
            case .integer: ("number", "int", "IntFlag", "Long", "Int")
            case .float: ("number", "float", "FloatFlag", "Double", "Double")
            case .object: ("JSONValue", "bandera.JSON", "ObjectFlag", "Object", "Value")
            }
        return switch self.language {
        case .typescript: names.typescript
        case .python: names.python
        case .go: names.go
        case .java: names.java
        case .swift: names.swift
        }
    }
}
