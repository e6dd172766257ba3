internal import Flags

/// The flag definitions of flagd, also in the resources of its Kubernetes operator.
struct FlagdFiles: SourceFiles {
    static var mapping: [Phrase] { [.mapsFlagdContext] }
    static var assumptions: [Phrase] { [.assumesTypesAsRules, .assumesUTF8] }

    private let generation: Int
    private var flags = Catalog()
    private var evaluators = Catalog()

    init(_ options: ImportOptions) { self.generation = options.flagdHash }

    var environments: [String] { [] }

    static func recognizes(_ root: Part) -> Bool {
        if let flags = root["flags"] {
            let first = flags.members?.first?.part ?? flags.elements?.first
            return first.map { $0["variants"] ?? $0["state"] != nil } ?? (root["segments"] == nil)
        }
        // A manifest can have resources of other kinds, which add nothing.
        return Self.wrapped(root) != nil || root["apiVersion"] != nil && root["kind"] != nil
            || root["items"]?.elements?.first.flatMap(Self.wrapped) != nil
    }

    mutating func add(_ root: Part) throws {
        for item in try root.list("items") { try self.add(item) }
        let part = try Self.wrapped(root)?.unwrapped() ?? root
        let flags =
            try part["flags"]?.members ?? part.list("flags").map { (try $0.text("key"), $0) }
        for (key, flag) in flags { try self.flags.add(flag, key: key) }
        for (name, rule) in try part.object("$evaluators") {
            try self.evaluators.add(rule, key: name)
        }
    }

    func read(_ environment: String, into translation: inout Translation) throws {
        let rules = FlagdRules(evaluators: self.evaluators.all(in: ""))
        for (key, part) in self.flags.all(in: "").sorted(by: { $0.key < $1.key }) {
            try translation.addFlag(key, at: part) {
                try FlagdFlag(key, part, rules, generation: self.generation).flag
            }
        }
    }

    static func context(_ fields: [Value.Field]) -> [Value.Field] { fields }

    static func agrees(_ evaluation: Evaluation, of flag: Flag, with answer: RecordedAnswer) -> Bool
    {
        evaluation.value == answer.value
            && [.null, evaluation.variation.map(Value.string)].contains(answer.variation)
    }

    /// The definitions in a resource, or in an answer of the sync service.
    private static func wrapped(_ root: Part) -> Part? {
        root["spec"]?["flagSpec"] ?? root["spec"]?["featureFlagSpec"] ?? root["flagConfiguration"]
    }
}
