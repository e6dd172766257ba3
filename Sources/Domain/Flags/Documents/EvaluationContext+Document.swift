extension EvaluationContext: Documented {
    /// A JSON object with `targetingKey`, `company`, `plan`, `role`, `region` and the attributes.
    public var document: Value {
        var context = self
        // Only a context that was put together by hand has an attribute that is called as a field.
        context.attributes = self.attributes
        let fields = [
            (Flag.targetingKeyName, context.targetingKey), ("company", context.company),
            ("plan", context.plan), ("role", context.role), ("region", context.region),
        ]
        let said = fields.filter { name, text in
            !text.isEmpty && context.attribute(name) == nil
        }
        let all = said.map { Value.Field(name: $0.0, value: .string($0.1)) } + context.attributes
        return .object(all.sorted { $0.name < $1.name })
    }

    /// Parses a context in JSON.
    package init(json text: String) throws(FlagsError) {
        try self.init(document: try JSONReader.context(Array(text.utf8)))
    }

    /// Creates an instance from its JSON document.
    public init(document: Value) throws(FlagsError) {
        guard case .object(let fields) = document else {
            throw FlagsError(
                .invalidDocument,
                "a context must be an object such as {\"targetingKey\": \"ana\"}, not "
                    + document.kindInJSON
            )
        }
        try TextRules.checkCount(
            fields.count,
            .attributesInContext,
            max: FlagsLimits.contextAttributesMax
        )
        let isGiven = { (field: Value.Field) in if case .null = field.value { false } else { true }
        }
        let given = fields.allSatisfy(isGiven) ? fields : fields.filter(isGiven)
        self.init(targetingKey: "", attributes: given)
    }
}
