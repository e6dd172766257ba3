internal import BanderaCrypto
internal import FlagStore
internal import Flags

/// The fields of one object as a named source last sent them.
///
/// It has only hashes, so that it is small and contains no user's ID.
struct SourceRecord: Equatable, Sendable {
    let source: String
    /// The hashes of the values, by the `key` of their field.
    var hashes: [String: String] = [:]
    /// The change sets that proposed or scheduled values, by the same keys.
    var sets: [String: Revision] = [:]
    /// The hashes of the values that these sets were to replace.
    var earlier: [String: String] = [:]

    init(source: String, _ fields: ObjectFields) {
        self.source = source
        for (name, json) in fields.values { self.hashes[Self.key(name)] = Self.hash(json) }
    }

    init?(_ resource: Resource) {
        guard case .string(let source) = resource.unrecorded["source"],
            case .string(let fields) = resource.unrecorded["fields"]
        else { return nil }
        self.source = source
        for field in fields.split(separator: " ") {
            let parts = field.split(separator: ":", omittingEmptySubsequences: false).map(
                String.init
            )
            guard parts.count >= 3 else { return nil }
            self.hashes[parts[0]] = parts[1].isEmpty ? nil : parts[1]
            self.sets[parts[0]] = UInt64(parts[2]).map { Revision($0) }
            self.earlier[parts[0]] = parts.dropFirst(3).first
        }
    }

    /// Has `KEY:HASH:SET` for each field, and then `:EARLIER` if it has a set and such a value.
    var document: Value {
        let fields = Set(self.hashes.keys).union(self.sets.keys).sorted().map {
            "\($0):\(self.hashes[$0] ?? ""):\(self.sets[$0]?.description ?? "")"
                + (self.earlier[$0].map { ":\($0)" } ?? "")
        }
        return ["source": .string(self.source), "fields": .string(fields.joined(separator: " "))]
    }

    /// Whether a field has the value that it has in `fields`.
    func matches(_ name: String, in fields: ObjectFields) -> Bool {
        self.hashes[Self.key(name)] == Self.hash(of: name, in: fields)
    }

    /// The hash of a field; `nil` if it is empty.
    static func hash(of name: String, in fields: ObjectFields) -> String? {
        fields[name].map(Self.hash)
    }

    static func key(_ name: String) -> String {
        ObjectFields.field(of: name) == .overrides ? Self.hash(name) : name
    }

    /// The name of an object's resource.
    static func name(of object: ChangedObject) -> String {
        Self.folder(object.kind, in: object.environment)
            + SHA256.hex(Array(object.subject.utf8)).prefix(24)
    }

    /// The start of the names of a kind of objects.
    static func folder(_ kind: ChangedObject.Kind, in environment: String) -> String {
        "\(environment)/\(kind.rawValue)/"
    }

    private static func hash(_ text: String) -> String {
        String(SHA256.hex(Array(text.utf8)).prefix(12))
    }
}
