package import Flags

/// Messages about files.
package enum FileTexts {
    package static func cannotRead(_ path: String, _ reason: String) -> String {
        "cannot read \(path): \(reason)"
    }

    /// A message about a line of a file, such as `flags.yaml:3: expected a list`.
    package static func inFile(_ path: String, line: Int?, _ message: String) -> String {
        line.map { "\(path):\($0): \(message)" } ?? "\(path): \(message)"
    }

    package static func fileTooLarge(_ path: String, line: Int?) -> String {
        Self.inFile(
            path,
            line: line,
            "the file is too large, nested too deeply or has too many values: split it"
        )
    }

    package static let notUTF8 = "the text is neither UTF-8 nor UTF-16"
    package static let fileIsEmpty = "the file is empty"
    static let expectedList = "expected a list"
    package static let expectedObject = "expected an object"

    static func emptyMember(_ name: String) -> String {
        "'\(name)' has no value: write one, or leave out the member"
    }

    static func emptyListToPrune(_ name: String) -> String {
        "'\(name)' has no value: to prune all \(name), write '\(name): []'"
    }

    static func memberTwice(_ name: String) -> String {
        "the member '\(name)' is there twice in the same object: remove one of them"
    }

    static func expectedString(_ name: String) -> String { "'\(name)' must be a string" }

    package static func zoneHidden(_ organization: String) -> String {
        "the file has dates without an offset, and these credentials cannot read the time "
            + "zone of \(organization)"
    }

    package static let nextZoneHidden =
        "write dates with an offset, such as 2026-12-24T00:00:00-06:00"
    package static let noEnvironment = "no environment is set"
    package static let noOrganization = "no organization is set"

    /// The advice for a file of another environment.
    static func promotion(from source: EnvironmentID?, to target: EnvironmentID) -> String {
        "to bring flags to \(target), use 'bandera flag promote KEY --from "
            + "\(source?.description ?? "ENVIRONMENT") --to \(target)'"
    }

    /// A value in a difference.
    package static func printable(json value: Value) -> String {
        value == .null ? "nothing" : Self.printable(value.json)
    }

    /// A text without control characters, and without those that reorder a line or hide a text in it.
    package static func printable(_ given: String) -> String {
        var text = ""
        for scalar in given.unicodeScalars {
            let isControl =
                switch scalar.value {
                case 0x2028...0x202E, 0x2066...0x2069, 0xE0000...0xE007F: true
                default: scalar.properties.generalCategory == .control
                }
            text.unicodeScalars.append(isControl ? "\u{fffd}" : scalar)
        }
        return text
    }
}
