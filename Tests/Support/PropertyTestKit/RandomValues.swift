package import BanderaValues

/// Values by chance.
package enum RandomValues {
    package static func value(depth: Int, _ generator: inout SeededGenerator) -> Value {
        switch Int.random(in: 0..<(depth > 0 ? 8 : 5), using: &generator) {
        case 0: return .null
        case 1: return .bool(Bool.random(using: &generator))
        case 2: return .number(Double(Int.random(in: -1_000...1_000, using: &generator)))
        case 3: return .number(Self.number(&generator))
        case 4: return .string(Self.text(&generator))
        case 5:
            let count = Int.random(in: 0..<4, using: &generator)
            return .array((0..<count).map { _ in Self.value(depth: depth - 1, &generator) })
        default:
            var fields: [Value.Field] = []
            for _ in 0..<Int.random(in: 0..<4, using: &generator) {
                let name = Self.text(&generator)
                guard !fields.contains(where: { $0.name == name }) else { continue }
                fields.append(.init(name: name, value: Self.value(depth: depth - 1, &generator)))
            }
            return Value.makeObject(fields) ?? .null
        }
    }

    package static func text(_ generator: inout SeededGenerator) -> String {
        let pieces = [
            "a", "Z", "é", "e\u{301}", "\"", "\\", "/", "\u{0}", "\n", "\u{1F}", "😀", "\u{2028}",
            "\u{10FFFF}", "👩‍👩‍👧",
        ]
        let count = Int.random(in: 0..<6, using: &generator)
        return (0..<count).compactMap { _ in pieces.randomElement(using: &generator) }.joined()
    }

    private static func number(_ generator: inout SeededGenerator) -> Double {
        let number = Double(bitPattern: generator.next())
        return number.isFinite ? number : -0.0
    }
}
