internal import Flags

/// The answers of LaunchDarkly's REST API, and the payloads of its server-side SDKs.
struct LaunchDarklyFiles: SourceFiles {
    static var mapping: [Phrase] { [.mapsLaunchDarklyUser, .mapsLaunchDarklyKinds] }
    static var assumptions: [Phrase] { [.assumesNoObjects, .assumesUniformLists] }

    private var flags = Catalog()
    private var segments = Catalog()
    /// The number of flags that the API has, if it has said so.
    private var total = 0
    private var keys: Set<String> = []

    init(_ options: ImportOptions) {}

    var environments: [String] { self.flags.environments }

    var warnings: [Phrase] {
        self.keys.count < self.total ? [.pagesMissing(self.keys.count, self.total)] : []
    }

    static func recognizes(_ root: Part) -> Bool {
        let payload = root["data"] ?? root
        if let flags = payload["flags"]?.members {
            return flags.first.map { $0.part["variants"] == nil } ?? (payload["segments"] != nil)
        }
        return root["items"]?.elements != nil || root["flagValues"] != nil
            || root["events"]?.elements?.first?["event"] != nil
            || root["key"] != nil && (root["variations"] != nil || root["rules"] != nil)
    }

    mutating func add(_ root: Part) throws {
        let payload = root["data"] ?? root
        for (key, flag) in try payload.object("flags") + payload.object("flagValues") {
            try self.flags.add(flag, key: key)
        }
        for (key, segment) in try payload.object("segments") {
            try self.segments.add(segment, key: key)
        }
        for event in try root.list("events") where try event.text("event") == "put-object" {
            let data = try event.required("data")
            let (key, object) = (try data.text("key"), try data.required("object"))
            if try data.text("kind") == "flag" { try self.flags.add(object, key: key) }
            if try data.text("kind") == "segment" { try self.segments.add(object, key: key) }
        }
        for item in root["key"] == nil ? try root.list("items") : [root] {
            let key = try item.text("key")
            guard item["variations"] != nil else {
                // Such as /api/v2/segments/PROJECT/ENVIRONMENT/KEY.
                let path = item["_links"]?["self"]?["href"]?.string?.split(separator: "/") ?? []
                guard path.isEmpty || path.contains("segments") else {
                    throw item.failure(.fileOfNoSystem(ImportSystem.launchdarkly.name))
                }
                // A list can omit the members.
                if root["key"] == nil, !path.isEmpty, item["included"] == nil { continue }
                try self.segments.add(item, key: key, in: path.count == 6 ? String(path[4]) : "")
                continue
            }
            self.keys.insert(key)
            self.total = max(self.total, try root.whole("totalCount") ?? 0)
            let names =
                item["environments"] == nil ? [""] : try item.object("environments").map(\.name)
            for name in names.isEmpty ? [""] : names {
                try self.flags.add(item, key: key, in: name)
            }
        }
    }

    func read(_ environment: String, into translation: inout Translation) throws {
        let segments = self.segments.all(in: environment).filter {
            $0.value["deleted"]?.scalar != .bool(true)
        }
        let rules = LaunchDarklyRules(segments: segments)
        for (key, part) in segments.sorted(by: { $0.key < $1.key }) {
            try translation.addSegment(key, at: part) { try rules.segment(key, at: part) }
        }
        for (key, part) in self.flags.all(in: environment)
        where part["deleted"]?.scalar != .bool(true) {
            try translation.addFlag(key, at: part) {
                try LaunchDarklyFlag(key, part, in: environment, rules).flag
            }
        }
    }

    static func context(_ fields: [Value.Field]) -> [Value.Field] {
        var kinds: [(name: String, fields: [Value.Field])] = []
        switch fields.value(named: "kind") {
        case .string("multi")?:
            for field in fields {
                if case .object(let own) = field.value { kinds.append((field.name, own)) }
            }
        case .string(let kind)?: kinds = [(kind, fields)]
        default:
            // A user of the SDKs before contexts.
            guard case .object(let custom)? = fields.value(named: "custom") else {
                kinds = [("user", fields)]
                break
            }
            kinds = [("user", (custom + fields.filter { $0.name != "custom" }).sortedByName())]
        }
        let user = kinds.first { $0.name == "user" }?.fields ?? []
        let others = kinds.filter { $0.name != "user" }.map {
            Value.Field(name: $0.name, value: .object($0.fields))
        }
        return user.filter { $0.name != "_meta" }.map {
            $0.name == "key" ? Value.Field(name: Flag.targetingKeyName, value: $0.value) : $0
        } + [
            Value.Field(name: "kind", value: .array(kinds.map { .string($0.name) })),
            Value.Field(name: LaunchDarklyRules.otherKinds, value: .object(others)),
        ]
    }

    static func agrees(_ evaluation: Evaluation, of flag: Flag, with answer: RecordedAnswer) -> Bool
    {
        guard evaluation.value ?? .null == answer.value else { return false }
        guard case .number(let index) = answer.variation else { return true }
        return flag.variations.firstIndex { $0.name == evaluation.variation }.map(Double.init)
            == index
    }
}
