extension Flag {
    /// The attribute name of the targeting key, which is the default for `bucketBy`.
    public static let targetingKeyName = "targetingKey"

    /// The variation named `name`; `nil` when there is none.
    public func variation(named name: String) -> Variation? {
        for index in self.variations.indices where self.variations[index].name == name {
            return self.variations[index]
        }
        return nil
    }

    /// Saves memory after decoding: fields that are equal share their storage, and no value changes.
    package mutating func shareEqualParts() {
        if self.variations == FlagDefinition.defaultVariations {
            self.variations = FlagDefinition.defaultVariations
        }
        if self.salt.isSame(as: self.key.rawValue) { self.salt = self.key.rawValue }
        if self.updatedBy.isSame(as: self.createdBy) { self.updatedBy = self.createdBy }
    }
}

extension Audience {
    /// Whether the audience includes all users because all its lists are empty.
    public var isEverybody: Bool {
        self.plans.isEmpty && self.roles.isEmpty && self.companies.isEmpty && self.regions.isEmpty
    }
}

extension Evaluation {
    /// Creates a failed evaluation with the given error code.
    public init(error: EvaluationErrorCode) {
        self.init(value: nil, variation: nil, reason: .error, errorCode: error)
    }
}
