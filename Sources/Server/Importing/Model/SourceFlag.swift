internal import BanderaCrypto
internal import Flags

/// A flag as all four systems can be said to have it: a list of conditions, of which the first that holds decides.
struct SourceFlag {
    /// A division of units among variations.
    struct Division {
        let unit: String
        let hashing: Hashing
        /// The variations in the order of their positions, each with the first position after its own.
        let ends: [(variation: String, position: Int)]
        /// What a context without the unit gets; `nil` if it goes on to the next rule.
        var withoutUnit: String?

        /// The variations with their buckets; the last takes the rest.
        var ranges: [(variation: String, buckets: Range<UInt32>)] {
            var start: UInt32 = 0
            return self.ends.enumerated().map { index, share in
                let isLast = index == self.ends.count - 1
                let end =
                    isLast ? Hashing.buckets : max(start, self.hashing.bucket(at: share.position))
                defer { start = end }
                return (share.variation, start..<end)
            }
        }
    }

    enum Outcome {
        case variation(String)
        case division(Division)
    }

    struct Step {
        var id: String
        var description = ""
        var condition: Condition
        var outcome: Outcome
    }

    /// A prerequisite, which is resolved when all flags are read.
    struct Requirement {
        let key: String
        /// Whether everybody gets the default in the code if everybody does from the other flag.
        var sharesAbsence = false
        /// The accepted variations of the other flag; `nil` if it is met anyway.
        let accepted: (_ other: SourceFlag, _ exceptions: inout [Phrase]) throws -> [String]?
    }

    /// Everything but the prerequisites, rules and rollout.
    var definition: FlagDefinition
    var requirements: [Requirement] = []
    /// The last one MUST always hold.
    var steps: [Step] = []
    /// The users who get the outcome of the step that always holds; `nil` for all.
    var rollout: PositionRange?
    /// The hashing of its percentage, which a rollout that begins at 0 % or 100 % needs later.
    var hashing = Hashing()
    var exceptions: [Phrase] = []
    /// The source's names of variations, where prerequisites refer to them.
    var sourceNames: [String: String] = [:]

    init(_ key: String) {
        self.definition = FlagDefinition(key: FlagKey(key), enabled: true, status: .active)
        self.definition.variations = []
    }

    /// Takes what people have written about the flag, as far as Bandera's limits allow.
    mutating func describe(
        name: String = "",
        _ description: String,
        owner: String = "",
        tags: [String] = []
    ) {
        self.definition.name = name.fitted(to: FlagsLimits.nameBytesMax)
        self.definition.description = description.fittedAsDescription
        self.definition.labels.owner = owner.fitted(to: FlagsLimits.ownerBytesMax)
        let tags = tags.map { $0.fitted(to: FlagsLimits.tagBytesMax) }.filter { !$0.isEmpty }
        self.definition.labels.tags = Array(tags.prefix(FlagsLimits.tagsMax - 1))
    }

    /// Adds a variation under a name that is not taken yet; without a name, it is named after its value.
    @discardableResult
    mutating func addVariation(_ value: Value, named name: String = "") throws -> String {
        guard self.definition.variations.count < FlagsLimits.variationsMax else {
            throw Obstacle(reason: .tooManyVariations(FlagsLimits.variationsMax))
        }
        let base = (name.isEmpty ? Self.name(of: value) : name).fitted(
            to: FlagsLimits.variationNameBytesMax - 4
        )
        var (name, number) = (base, 1)
        while self.definition.variations.contains(where: { $0.name == name }) {
            number += 1
            name = "\(base)-\(number)"
        }
        self.definition.variations.append(Variation(name: name, value: value))
        return name
    }

    /// The variation with a value, which is added if there is none.
    mutating func variation(_ value: Value) throws -> String {
        let known = self.definition.variations.first { $0.value == value }
        return try known?.name ?? self.addVariation(value, named: "")
    }

    mutating func add(
        _ id: String,
        _ description: String = "",
        if condition: Condition,
        _ outcome: Outcome
    ) throws {
        guard self.steps.count <= FlagsLimits.rulesPerFlagMax else {
            throw Obstacle(reason: .tooManyRules(FlagsLimits.rulesPerFlagMax))
        }
        let description = description.fittedAsDescription
        self.steps.append(
            Step(id: id, description: description, condition: condition, outcome: outcome)
        )
    }

    private static func name(of value: Value) -> String {
        switch value {
        case .bool(let isOn): isOn ? "on" : "off"
        case .string(let text) where text.utf8.count <= 64: text.isEmpty ? "empty" : text
        case .number: value.json
        default: "value-\(SHA256.hex(Array(value.json.utf8)).prefix(6))"
        }
    }
}
