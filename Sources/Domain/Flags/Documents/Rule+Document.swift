extension Serve: Documented {
    private static let names = ["variation", "weights", "bucket_by", "hashing"]

    /// A JSON object with `variation`, or with the members of a split.
    public var document: Value {
        switch self {
        case .variation(let name): .document(["variation": .string(name)])
        case .split(let split): split.document
        }
    }

    /// Creates an instance from its JSON document.
    public init(document: Value) throws(FlagsError) {
        let reader = try DocumentReader(document, "the serve object of a rule", Self.names)
        guard let variation = try reader.textIfAny("variation") else {
            self = .split(try Split(document: document))
            return
        }
        guard !reader.has("weights"), !reader.has("bucket_by"), !reader.has("hashing") else {
            throw FlagsError(
                .invalidDocument,
                "a rule serves either one variation or weights, not both"
            )
        }
        self = .variation(variation)
    }
}

extension WeightedVariation: Documented {
    private static let names = ["variation", "weight"]

    /// A JSON object with `variation` and `weight`, which is a percentage.
    public var document: Value {
        .document([
            "variation": .string(self.variation),
            "weight": .number(Double(self.weight) / 1_000),
        ])
    }

    /// Creates an instance from its JSON document.
    public init(document: Value) throws(FlagsError) {
        let reader = try DocumentReader(document, "a weight", Self.names)
        let percent = try reader.number("weight")
        let thousandths = percent * 1_000 + 0.5
        guard percent >= 0, thousandths < Double(UInt32.max),
            (percent * 1_000 - Double(UInt32(thousandths))).magnitude < 1e-6
        else {
            throw FlagsError(
                .invalidDocument,
                "\(percent) is not a weight in percent with up to three decimals"
            )
        }
        self.init(variation: try reader.text("variation"), weight: UInt32(thousandths))
    }
}
