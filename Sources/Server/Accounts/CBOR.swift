/// A data item of CBOR (RFC 8949), as far as passkeys need it: authenticators write only definite lengths.
enum CBOR: Hashable {
    case integer(Int)
    case bytes([UInt8])
    case text([UInt8])
    case map([CBOR: CBOR])
    /// An array, a tagged item, a simple value, or a number that is no `Int`.
    case other

    private static let depthMax = 8

    /// Removes the first item from `input`; `nil` if it is malformed, too deep, or repeats a key of a map.
    static func read(from input: inout ArraySlice<UInt8>, depth: Int = 0) -> CBOR? {
        guard depth <= self.depthMax, let first = input.popFirst(),
            let argument = self.argument(first & 0x1F, from: &input)
        else { return nil }
        let type = first >> 5
        switch type {
        case 0, 1: return Int(exactly: argument).map { .integer(type == 0 ? $0 : ~$0) } ?? .other
        case 2, 3:
            guard let content = self.take(argument, from: &input) else { return nil }
            return type == 2 ? .bytes(content) : .text(content)
        case 4, 6:
            for _ in 0..<(type == 4 ? argument : 1) {
                guard self.read(from: &input, depth: depth + 1) != nil else { return nil }
            }
            return .other
        case 5:
            var members: [CBOR: CBOR] = [:]
            for _ in 0..<argument {
                guard let key = self.read(from: &input, depth: depth + 1),
                    let value = self.read(from: &input, depth: depth + 1),
                    members.updateValue(value, forKey: key) == nil
                else { return nil }
            }
            return .map(members)
        default: return .other
        }
    }

    private static func argument(_ code: UInt8, from input: inout ArraySlice<UInt8>) -> UInt64? {
        guard code >= 24 else { return UInt64(code) }
        guard code <= 27 else { return nil }
        return self.take(1 << (code - 24), from: &input)?.reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
    }

    private static func take(_ count: UInt64, from input: inout ArraySlice<UInt8>) -> [UInt8]? {
        guard count <= input.count else { return nil }
        defer { input = input.dropFirst(Int(count)) }
        return Array(input.prefix(Int(count)))
    }
}
