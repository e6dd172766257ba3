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
    /// The elements of the lists among all those values, by the hash of the list.
    var lists: [String: ListDigest] = [:]

    /// Longer digests are kept in pages, which are resources of their own.
    private static let inlineBytesMax = 4 << 10
    private static let pageBytes = FlagStoreLimits.resourceBytesMax - 1_024

    /// - Parameter last: the record that it follows.
    init(source: String, _ fields: ObjectFields, after last: SourceRecord?) {
        self.source = source
        self.lists = last?.lists ?? [:]
        for (name, json) in fields.values { self.hashes[Self.key(name)] = ListDigest.hash(json) }
        for (name, list) in fields.lists {
            guard let hash = self.hashes[name], self.lists[hash] == nil else { continue }
            self.lists[hash] = ListDigest(of: list)
        }
    }

    /// Reads the resource of a record, and those of its pages.
    init?(_ resources: [Resource]) {
        guard let resource = resources.first(where: { $0.name == Self.owner(of: $0.name) }) else {
            return nil
        }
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
        let text = resources.sorted { $0.name < $1.name }.map { resource in
            if case .string(let text) = resource.unrecorded["lists"] { text } else { "" }
        }.joined()
        // A node can fail between two pages.
        guard resource.unrecorded["checksum"] == .string(ListDigest.hash(text)) else { return }
        for entry in text.utf8.split(separator: UInt8(ascii: " ")) {
            let parts = entry.split(separator: UInt8(ascii: ":"), maxSplits: 1).map {
                String(decoding: $0, as: UTF8.self)
            }
            if parts.count == 2 { self.lists[parts[0]] = ListDigest(text: parts[1]) }
        }
    }

    /// Forgets what only finished sets and replaced values needed.
    mutating func trim() {
        self.earlier = self.earlier.filter { self.sets[$0.key] != nil }
        let used = Set(self.hashes.values).union(self.earlier.values)
        self.lists = self.lists.filter { used.contains($0.key) }
    }

    /// The documents of its resources, by name.
    ///
    /// `fields` has `KEY:HASH:SET` for each field, and then `:EARLIER` if it has a set and such a value. `lists` has
    /// `HASH:DIGEST` for each list.
    func documents(named name: String) -> [String: Value] {
        let fields = Set(self.hashes.keys).union(self.sets.keys).sorted().map {
            "\($0):\(self.hashes[$0] ?? ""):\(self.sets[$0]?.description ?? "")"
                + (self.earlier[$0].map { ":\($0)" } ?? "")
        }
        let lists = self.lists.map { "\($0):\($1.text)" }.sorted().joined(separator: " ")
        let paged = lists.utf8.count > Self.inlineBytesMax ? Array(lists.utf8) : []
        var documents = [
            name: Value.document([
                "source": .string(self.source), "fields": .string(fields.joined(separator: " ")),
                "lists": .text(paged.isEmpty ? lists : ""),
                "checksum": .text(lists.isEmpty ? "" : ListDigest.hash(lists)),
            ])
        ]
        for (index, start) in stride(from: 0, to: paged.count, by: Self.pageBytes).enumerated() {
            let page = String(decoding: paged[start...].prefix(Self.pageBytes), as: UTF8.self)
            // All numbers have three digits, so that the names sort.
            documents["\(name)+\(100 + index)"] = ["lists": .string(page)]
        }
        return documents
    }

    /// The name of the record that a resource belongs to.
    static func owner(of resource: String) -> String { String(resource.prefix { $0 != "+" }) }

    /// The elements of a list with a hash; `nil` if an earlier release has recorded it.
    func list(hashed hash: String?) -> ListDigest? {
        hash.map { self.lists[$0] } ?? ListDigest(of: [])
    }

    /// The field whose change by somebody else ends a waiting edit of it; `nil` for a list that can be merged.
    func contestable(_ name: String) -> Flag.Field? {
        ObjectFields.isList(name) && self.list(hashed: self.earlier[name]) != nil
            ? nil : ObjectFields.field(of: name)
    }

    /// Whether a field has the value that it has in `fields`.
    func matches(_ name: String, in fields: ObjectFields) -> Bool {
        self.hashes[Self.key(name)] == Self.hash(of: name, in: fields)
    }

    /// The hash of a field; `nil` if it is empty.
    static func hash(of name: String, in fields: ObjectFields) -> String? {
        fields[name].map(ListDigest.hash)
    }

    static func key(_ name: String) -> String {
        ObjectFields.field(of: name) == .overrides ? ListDigest.hash(name) : name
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
}
