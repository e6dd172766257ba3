internal import Advice
internal import Flags

/// JSON as people type it on a command line.
enum JSONText {
    /// Reads one JSON value.
    static func value(_ text: String) throws(CommandFailure) -> Value {
        do throws(FlagsError) {
            return try JSONReader.typed(Array(text.utf8))
        } catch {
            throw .usage(error.code == .invalidValue ? error.message : Texts.invalidJSON(text))
        }
    }

    /// Whether a text is meant as a JSON object or list.
    static func isStructured(_ text: String) -> Bool {
        ["{", "["].contains(text.first { !$0.isWhitespace })
    }

    /// Reads the `name=value` of an option; in a context, long numbers keep their digits.
    ///
    /// A value that does not look like JSON is a string.
    static func field(
        _ text: String,
        option: String,
        isContext: Bool
    ) throws(CommandFailure) -> Value.Field {
        let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
        if let name = parts.first, !name.isEmpty, parts.count > 1 {
            do throws(FlagsError) {
                let json = Array(parts[1].utf8)
                let value =
                    try isContext
                    ? JSONReader.context(json).keepingVersion(String(parts[1]), of: String(name))
                    : JSONReader.typed(json)
                return Value.Field(name: String(name), value: value)
            } catch  where error.code == .invalidValue {
                throw .usage("invalid value '\(text)' for \(option): \(error.message)")
            } catch {
                if !parts[1].isEmpty, !parts[1].hasPrefix("\""),
                    !self.isStructured(String(parts[1]))
                {
                    return Value.Field(name: String(name), value: .string(String(parts[1])))
                }
            }
        }
        throw .usage(
            "invalid value '\(text)' for \(option): expected name=value with a word or JSON, such as color=blue"
        )
    }
}
