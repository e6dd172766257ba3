extension RolloutPercentage: Codable {
    /// Decodes a percentage from a number, such as 12.5.
    public init(from decoder: any Decoder) throws {
        try self.init(percent: try decoder.singleValueContainer().decode(Double.self))
    }

    /// Encodes the percentage as a number, such as 12.5.
    public func encode(to encoder: any Encoder) throws {
        var single = encoder.singleValueContainer()
        try single.encode(self.percent)
    }
}

extension DocumentReader {
    /// A share in percent; `nil` when it is missing.
    package func percentageIfAny(_ name: String) throws(FlagsError) -> RolloutPercentage? {
        guard let percent = try self.numberIfAny(name) else { return nil }
        return try self.within(name) { () throws(FlagsError) in
            try RolloutPercentage(percent: percent)
        }
    }
}
