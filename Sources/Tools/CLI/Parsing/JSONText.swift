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

    /// Reads the `name=JSON` of an option; in a context, long numbers keep their digits.
    static func field(
        _ text: String,
        option: String,
        isContext: Bool
    ) throws(CommandFailure) -> Value.Field {
        let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
        if let name = parts.first, !name.isEmpty, parts.count > 1 {
            do throws(FlagsError) {
                let json = Array(parts[1].utf8)
                let value = try isContext ? JSONReader.context(json) : JSONReader.typed(json)
                return Value.Field(name: String(name), value: value)
            } catch  where error.code == .invalidValue {
                throw .usage("invalid value '\(text)' for \(option): \(error.message)")
            } catch {}
        }
        throw .usage(
            "invalid value '\(text)' for \(option): expected name=JSON, such as color='\"blue\"'"
        )
    }
}
