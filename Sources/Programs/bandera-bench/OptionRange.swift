internal import ArgumentParser

extension ParsableArguments {
    /// Refuses the value of an option unless it is in `range`.
    func require<Value>(_ option: String, _ value: Value, in range: ClosedRange<Value>) throws {
        guard !range.contains(value) else { return }
        throw ValidationError("\(option) must be from \(range.lowerBound) to \(range.upperBound)")
    }
}
