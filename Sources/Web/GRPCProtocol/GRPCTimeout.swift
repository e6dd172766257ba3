package import BanderaWire

/// The header `grpc-timeout`: up to eight digits and a unit.
package enum GRPCTimeout {
    /// A year; longer timeouts would overflow a clock.
    package static let nanosecondsMax: Int64 = 365 * 24 * 3_600_000_000_000

    private static let digitsMax = 8

    package static func nanoseconds(_ text: String) throws(Status) -> Int64 {
        let digits = text.utf8.dropLast()
        guard let unit = text.utf8.last.flatMap(Self.nanoseconds(ofUnit:)),
            (1...Self.digitsMax).contains(digits.count),
            digits.allSatisfy({ (0x30...0x39).contains($0) })
        else {
            throw Status(
                code: .invalidArgument,
                message: "grpc-timeout must be 1 to 8 digits and one of H, M, S, m, u and n"
            )
        }
        let count = digits.reduce(0) { $0 * 10 + Int64($1 - 0x30) }
        return min(count, Self.nanosecondsMax / unit) * unit
    }

    private static func nanoseconds(ofUnit unit: UInt8) -> Int64? {
        switch Unicode.Scalar(unit) {
        case "H": 3_600_000_000_000
        case "M": 60_000_000_000
        case "S": 1_000_000_000
        case "m": 1_000_000
        case "u": 1_000
        case "n": 1
        default: nil
        }
    }
}
