internal import BanderaCrypto
internal import FlagStore
internal import Flags

/// The fields of one object as a named source last sent them.
///
/// It has only hashes, so that it is small and contains no user's ID.
struct SourceRecord: Equatable, Sendable {
    /// A change set that was to replace a value of a field.
    struct Stage: Equatable, Sendable {
        let set: Revision
        /// The hash of that value.
        let earlier: String?
    }

    let source: String
    /// The hashes of the values, by the `key` of their field.
    var hashes: [String: String] = [:]
    /// The change sets that proposed or scheduled values, by the same keys.
    var sets: [String: Revision] = [:]
    /// The hashes of the values that these sets were to replace.
    var earlier: [String: String] = [:]
    /// The schedules on which these sets were planned, the last one first.
    var stages: [String: [Stage]] = [:]
    /// The elements of the lists among all those values, by the hash of the list.
    var lists: [String: ListDigest] = [:]
    /// The revision of the newest export that the source has sent.
    var exported: Revision?

    /// Longer digests are kept in pages, which are resources of their own.
    private static let inlineBytesMax = 4 << 10
    private static let pageBytes = FlagStoreLimits.resourceBytesMax - 1_024

    /// - Parameter last: the record that it follows.
    init(source: String, _ fields: ObjectFields, after last: SourceRecord?) {
        self.source = source
        (self.lists, self.exported) = (last?.lists ?? [:], last?.exported)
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
        if case .string(let text) = resource.unrecorded["exported"] {
            self.exported = UInt64(text).map { Revision($0) }
        }
        for field in fields.split(separator: " ") {
            let parts = field.split(separator: ":", omittingEmptySubsequences: false).map(
                String.init
            )
            guard parts.count >= 3 else { return nil }
            self.hashes[parts[0]] = parts[1].isEmpty ? nil : parts[1]
            self.sets[parts[0]] = UInt64(parts[2]).map { Revision($0) }
            self.earlier[parts[0]] = parts.dropFirst(3).first.flatMap { $0.isEmpty ? nil : $0 }
            for index in stride(from: 5, to: parts.count, by: 2) {
                guard let set = UInt64(parts[index - 1]) else { return nil }
                self.stages[parts[0], default: []].append(
                    Stage(set: Revision(set), earlier: parts[index].isEmpty ? nil : parts[index])
                )
            }
        }
        let text = resources.sorted { $0.name < $1.name }.map { resource in
            if case .string(let text) = resource.unrecorded["lists"] { text } else { "" }
        }.joined()
        // A node can fail between two pages.
        guard resource.unrecorded["checksum"] == .string(ListDigest.hash(text)) else { return }
        for entry in text.utf8.split(separator: UInt8(ascii: " ")) {
            let parts = entry.split(
                separator: UInt8(ascii: ":"),
                maxSplits: 1,
                omittingEmptySubsequences: false
            ).map {
                String(decoding: $0, as: UTF8.self)
            }
            if parts.count == 2 { self.lists[parts[0]] = ListDigest(text: parts[1]) }
        }
    }

    /// The hash of the last value of a field that took effect.
    ///
    /// - Parameter present: the hash of its value in the cluster.
    func settled(_ key: String, present: String?, _ hasRun: SourceMerge.HasRun) -> String? {
        self.pending(key, present: present, hasRun).last.map(\.stage.earlier) ?? self.hashes[key]
    }

    /// The sets since then, the last one first, each with the hash of the value that it was to write.
    func pending(
        _ key: String,
        present: String?,
        _ hasRun: SourceMerge.HasRun
    ) -> [(stage: Stage, value: String?)] {
        let stages = self.allStages(of: key)
        return zip(stages, [self.hashes[key]] + stages.map(\.earlier)).prefix {
            !hasRun($0.set, $1 == present)
        }.map { ($0, $1) }
    }

    /// Keeps what the last record knows about the schedules on which the files are planned, because they can still fail.
    mutating func keep(_ anticipated: Set<Revision>, of last: SourceRecord, written: Set<String>) {
        for (key, set) in last.sets {
            if self.hashes[key] != last.hashes[key] || written.contains(key) {
                let stages = last.allStages(of: key).drop { !anticipated.contains($0.set) }
                if !stages.isEmpty { self.stages[key] = Array(stages) }
            } else if anticipated.contains(set) || self.sets[key] != nil && last.stages[key] != nil
            {
                (self.sets[key], self.earlier[key]) = (set, last.earlier[key])
                self.stages[key] = last.stages[key]
            }
        }
    }

    /// Notes the version of a list whose edits are written, and keeps the last that took effect if that one still waits.
    mutating func build(_ name: String, on hash: String?, settled: String?, of last: SourceRecord) {
        self.earlier[name] = hash
        guard let set = last.sets[name], hash == last.hashes[name], settled != hash else { return }
        self.stages[name] = [Stage(set: set, earlier: settled)]
    }

    /// Leaves a field to an earlier schedule of the last record, to whose value the files return.
    mutating func resume(_ set: Revision, for key: String, of last: SourceRecord) {
        let stages = last.allStages(of: key).drop { $0.set != set }
        guard let stage = stages.first else { return }
        (self.sets[key], self.earlier[key]) = (set, stage.earlier)
        self.stages[key] = stages.count > 1 ? Array(stages.dropFirst()) : nil
    }

    /// Notes the values that a source's first files replace: those of today, because an earlier schedule can still fail.
    mutating func begin(at flag: Flag, writing keys: Set<String>, in form: FileForm) {
        guard !keys.isEmpty else { return }
        let stored = ObjectFields(flag.definition.document)
        let seen =
            flag.hasMovedAudience ? ObjectFields(form.arranging(flag).definition.document) : stored
        for name in keys where Flag.Field(rawValue: name) != nil {
            let isAudience = ObjectFields.audienceNames.contains(name)
            self.earlier[name] = Self.hash(of: name, in: isAudience ? seen : stored)
        }
    }

    /// Follows the sets that others have replaced.
    mutating func follow(_ successors: [Revision: Revision]) {
        self.sets = self.sets.mapValues { successors[$0] ?? $0 }
        self.stages = self.stages.mapValues {
            $0.map { Stage(set: successors[$0.set] ?? $0.set, earlier: $0.earlier) }
        }
    }

    private func allStages(of key: String) -> [Stage] {
        self.sets[key].map {
            [Stage(set: $0, earlier: self.earlier[key])] + self.stages[key, default: []]
        }
            ?? []
    }

    /// Forgets what only finished sets and replaced values needed.
    mutating func trim() {
        self.earlier = self.earlier.filter { self.sets[$0.key] != nil }
        self.stages = self.stages.filter { self.sets[$0.key] != nil }
        let used = Set(self.hashes.values)
            .union(self.sets.keys.flatMap(self.allStages).compactMap(\.earlier))
            .union(self.sets.keys.map(Self.adoptionKey))
        self.lists = self.lists.filter { used.contains($0.key) }
    }

    /// The documents of its resources, by name.
    ///
    /// `fields` has `KEY:HASH:SET:EARLIER` for each field, and then `:SET:EARLIER` for each of its stages. A field ends
    /// after its first set if the rest is empty. `lists` has `HASH:DIGEST` for each list, and `+KEY:DIGEST` for an adopted one.
    func documents(named name: String) -> [String: Value] {
        let fields = Set(self.hashes.keys).union(self.sets.keys).sorted().map { key in
            let stages = self.stages[key, default: []].map { ":\($0.set):\($0.earlier ?? "")" }
            let rest = ":\(self.earlier[key] ?? "")" + stages.joined()
            return "\(key):\(self.hashes[key] ?? ""):\(self.sets[key]?.description ?? "")"
                + (rest == ":" ? "" : rest)
        }
        let lists = self.lists.map { "\($0):\($1.text)" }.sorted().joined(separator: " ")
        let paged = lists.utf8.count > Self.inlineBytesMax ? Array(lists.utf8) : []
        var documents = [
            name: Value.document([
                "source": .string(self.source), "fields": .string(fields.joined(separator: " ")),
                "exported": .text(self.exported?.description ?? ""),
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

    /// The earlier version of a list with those edits that the cluster had already, and that its set thus lacks.
    subscript(adopted name: String) -> ListDigest? {
        get { self.lists[Self.adoptionKey(name)] }
        set { self.lists[Self.adoptionKey(name)] = newValue }
    }

    private static func adoptionKey(_ name: String) -> String { "+\(name)" }

    /// The elements of a list in the last files, and before each set that was to change it.
    func versions(of name: String) -> [ListDigest] {
        ([self.hashes[name]] + self.allStages(of: name).map(\.earlier)).compactMap(self.list)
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

    /// Whether the value of a field in the cluster is that of the last files, or of the last that took effect.
    func hasStated(_ name: String, in live: ObjectFields, _ hasRun: SourceMerge.HasRun) -> Bool {
        let present = Self.hash(of: name, in: live)
        return self.matches(name, in: live)
            || self.settled(Self.key(name), present: present, hasRun) == present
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
