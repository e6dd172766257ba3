package import Flags

/// A JSON file of flags, for development and tests.
///
/// It has what `bandera export -o json` writes: `flags` and `segments`, which are evaluated as in the cluster. Instead, or
/// over them, `values` gives flags one value for everybody:
///
/// ```json
/// {"values": {"new_search": true, "theme": "dark"}}
/// ```
package enum FlagFile {
    /// The flags and segments of a file, as they are at `revision`.
    ///
    /// Of an export with several environments, those of `environment`, or of the file's own. Throws
    /// ``BanderaError`` that names the file and what is wrong in it. Blocks.
    package static func ruleset(
        _ path: String,
        of environment: EnvironmentID? = nil,
        revision: Revision
    ) throws(BanderaError) -> Ruleset {
        guard let bytes = try SmallFile.bytes(of: path, bytesMax: FlagsLimits.documentBytesMax)
        else { throw self.refusal(path, "there is no such file") }
        do throws(FlagsError) {
            return try self.ruleset(bytes, of: environment, revision: revision)
        } catch {
            throw self.refusal(path, error.message)
        }
    }

    /// The flags and segments of a file's bytes.
    package static func ruleset(
        _ bytes: [UInt8],
        of wanted: EnvironmentID? = nil,
        revision: Revision
    ) throws(FlagsError) -> Ruleset {
        guard let text = SavedText.utf8(bytes) else {
            throw FlagsError(.invalidDocument, "it is not a text in UTF-8 or UTF-16")
        }
        guard text.first(where: { !" \t\r\n".utf8.contains($0) }) == UInt8(ascii: "{") else {
            let advice = "write JSON, for example with 'bandera export -o json'"
            throw FlagsError(.invalidDocument, "it is no JSON object: \(advice)")
        }
        let reader = try DocumentReader(try JSONReader.typed(text), "a file of flags", Self.names)
        let own = reader.has("environment") ? try reader.environment("environment") : nil
        let environment = wanted ?? own ?? "local/file"
        var definitions: [FlagKey: FlagDefinition] = [:]
        try self.each(reader, "flags", of: environment, own) { (value) throws(FlagsError) in
            let definition = try FlagDefinition(document: value).validatedInAnyStatus()
            guard definitions.updateValue(definition, forKey: definition.key) == nil else {
                throw FlagsError(.invalidDocument, "the flag \(definition.key) is there twice")
            }
        }
        var segments: [SegmentDefinition] = []
        try self.each(reader, "segments", of: environment, own) { (value) throws(FlagsError) in
            let definition = try SegmentDefinition(document: value)
            try definition.validate()
            segments.append(definition)
        }
        for field in try reader.members("values") {
            let key = FlagKey(field.name)
            let definition = FlagDefinition(key, givingEverybody: field.value)
            definitions[key] = try reader.within("values.\(key)") { () throws(FlagsError) in
                try definition.validated()
            }
        }
        let time = Timestamp(milliseconds: 0)
        return Ruleset(
            environment: environment,
            revision: revision,
            flags: definitions.values.sorted { $0.key < $1.key }.map {
                Flag(creating: $0, time: time, actor: "file", revision: revision)
            },
            segments: segments.map {
                Segment(
                    definition: $0,
                    createdAt: time,
                    createdBy: "file",
                    updatedAt: time,
                    updatedBy: "file",
                    revision: revision
                )
            }
        )
    }

    private static let names = [
        "exported", "organization", "environment", "organizations", "environments", "plans",
        "companies", "segments", "flags", "values", "ignore", "$schema",
    ]

    /// Reads the objects of a list that belong to `environment`: an export of an organization names that of
    /// all but the file's `own`.
    private static func each(
        _ reader: DocumentReader,
        _ name: String,
        of environment: EnvironmentID,
        _ own: EnvironmentID?,
        _ read: (Value) throws(FlagsError) -> Void
    ) throws(FlagsError) {
        for (index, value) in try reader.values(name).enumerated() {
            guard case .object(var fields) = value else {
                throw FlagsError(.invalidDocument, "\(name)[\(index)] is \(value), not an object")
            }
            var place = own
            if case .string(let text)? = fields.value(named: "environment") {
                place = try EnvironmentID(parsing: text)
                fields.removeAll { $0.name == "environment" }
            }
            // Only `apply` has other values to keep.
            if name == "flags" { fields.removeAll { $0.name == "ignore" } }
            guard place == nil || place == environment else { continue }
            let key = fields.value(named: "key")?.description ?? ""
            try reader.within("\(name)[\(index)] '\(key)'") { () throws(FlagsError) in
                try read(.object(fields))
            }
        }
    }

    private static func refusal(_ path: String, _ reason: String) -> BanderaError {
        BanderaError(.invalidConfiguration, "cannot use the flags in \(path): \(reason)")
    }
}

extension FlagDefinition {
    /// A flag that gives everybody `value`, as the variation `name`.
    package init(_ key: FlagKey, givingEverybody value: Value, as name: String = "value") {
        let variation = Variation(name: name, value: value)
        self.init(
            key: key,
            enabled: true,
            status: .active,
            rollout: .all,
            variations: [variation],
            onVariation: variation.name,
            offVariation: variation.name
        )
    }
}
