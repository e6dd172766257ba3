/// Finds what a mistyped name was probably meant to be.
package struct NearestName: Sendable {
    private let text: String
    private let name: [UInt8]
    private let distanceMax: Int
    private var best: (name: String, distance: Int)?

    /// Looks for names that differ from `name` in a few letters, or only in their case.
    package init(to name: String) {
        self.text = name
        self.name = Array(name.lowercased().utf8.prefix(FlagsLimits.nameBytesMax))
        self.distanceMax = max(1, self.name.count / 4)
    }

    /// The nearest one so far; `nil` when none is near.
    package var found: String? { self.best?.name }

    /// Compares a name that exists.
    package mutating func consider(_ other: String) {
        // Swift takes the ways of writing an accent for the same, and evaluation does not.
        guard other != self.text else {
            self.best = (other, 0)
            return
        }
        let bytes = Array(other.lowercased().utf8)
        let limit = min(self.distanceMax, (self.best?.distance ?? .max) - 1)
        guard limit >= 0, abs(bytes.count - self.name.count) <= limit else { return }
        let distance = self.distance(to: bytes)
        if distance <= limit { self.best = (other, distance) }
    }

    /// How many bytes must be put in, taken out, exchanged or swapped with the next.
    private func distance(to other: [UInt8]) -> Int {
        var before: [Int] = []
        var last = Array(0...other.count)
        for (row, byte) in self.name.enumerated() {
            var next = [row + 1]
            next.reserveCapacity(last.count)
            for (column, second) in other.enumerated() {
                var least = min(last[column + 1] + 1, next[column] + 1)
                least = min(least, last[column] + (byte == second ? 0 : 1))
                if row > 0, column > 0, byte == other[column - 1], self.name[row - 1] == second {
                    least = min(least, before[column - 1] + 1)
                }
                next.append(least)
            }
            (before, last) = (last, next)
        }
        return last[other.count]
    }
}
