extension Hashing {
    /// Requires a known algorithm, and parameters that it can use.
    func validate() throws(FlagsError) {
        guard let algorithm = Algorithm(rawValue: self.algorithm) else {
            let names = Algorithm.allCases.map(\.rawValue).joined(separator: ", ")
            throw FlagsError(
                .invalidTargeting,
                .noAlgorithm(TextRules.abridged(self.algorithm), names)
            )
        }
        try TextRules.checkText(self.prefix, .hashingPrefix, bytesMax: FlagsLimits.affixBytesMax)
        try TextRules.checkText(self.suffix, .hashingSuffix, bytesMax: FlagsLimits.affixBytesMax)
        guard self.seed == 0 || algorithm.takesSeed else {
            throw FlagsError(.invalidTargeting, .algorithmWithoutSeed(self.algorithm))
        }
        try TextRules.checkCount(Int(self.positions), .hashingPositions, max: Int(Bucket.count))
    }

    /// Validates a field that can be empty.
    func validate(as member: String) throws(FlagsError) {
        guard !self.isEmpty else { return }
        try FlagsError.checking(member) { () throws(FlagsError) in try self.validate() }
    }

    /// About the bytes that it takes on the wire.
    var sizeInBytes: Int { self.isEmpty ? 0 : self.packedBytesMax }
}

extension PositionRange {
    /// Requires a valid range with nothing else in it, because SDKs receive the value as it is written.
    static func validate(_ value: Value) throws(FlagsError) {
        guard let range = PositionRange(value), range.from <= range.to,
            (try? Self.isPlain(value)) == true
        else { throw FlagsError(.invalidTargeting, .invalidRange(TextRules.abridged(value.json))) }
        try range.hashing.validate()
    }

    private static func isPlain(_ value: Value) throws(FlagsError) -> Bool {
        let reader = try DocumentReader(value, "a range", ["hashing", "from", "to"])
        _ = (try reader.percentageIfAny("from"), try reader.percentageIfAny("to"))
        _ = try Hashing(document: reader.value("hashing"))
        let hashing = try DocumentReader(opening: reader.value("hashing"), "a hashing")
        return ["seed", "positions"].allSatisfy { hashing.value($0).kind != .string }
    }
}
