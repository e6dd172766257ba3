/// Something that knows how large it can be on the wire, so that lists of it are cut into frames.
package protocol Packed {
    /// At least as many bytes as it takes on the wire.
    var packedBytesMax: Int { get }
}

/// What a field takes at most: all of it for a number, and what stands before the contents of others.
let fieldBytesMax = 12

extension String: Packed {
    /// At least as many bytes as it takes on the wire.
    package var packedBytesMax: Int { self.utf8.count }
}

extension Array: Packed where Element: Packed {
    /// At least as many bytes as they take on the wire.
    package var packedBytesMax: Int {
        // Other modules call this unspecialized, where `reduce` looks up types even for an empty list.
        var bytes = self.count * fieldBytesMax
        for index in 0..<self.count { bytes += self[index].packedBytesMax }
        return bytes
    }
}

extension Optional: Packed where Wrapped: Packed {
    /// At least as many bytes as it takes on the wire.
    package var packedBytesMax: Int { self?.packedBytesMax ?? 0 }
}

extension FlagKey: Packed {
    /// At least as many bytes as it takes on the wire.
    package var packedBytesMax: Int { self.rawValue.packedBytesMax }
}

extension EnvironmentID: Packed {
    /// At least as many bytes as it takes on the wire.
    package var packedBytesMax: Int {
        self.organization.packedBytesMax + self.environment.packedBytesMax + 2 * fieldBytesMax
    }
}

extension Value: Packed {
    /// At least as many bytes as it takes on the wire.
    package var packedBytesMax: Int {
        switch self {
        case .null, .bool, .number: fieldBytesMax
        case .string(let text): text.packedBytesMax + fieldBytesMax
        case .array(let elements): elements.packedBytesMax + fieldBytesMax
        case .object(let fields): fields.packedBytesMax + fieldBytesMax
        }
    }
}

extension Value.Field: Packed {
    /// At least as many bytes as it takes on the wire.
    package var packedBytesMax: Int {
        self.name.packedBytesMax + self.value.packedBytesMax + 2 * fieldBytesMax
    }
}

extension Clause: Packed {
    /// At least as many bytes as it takes on the wire.
    package var packedBytesMax: Int {
        self.attribute.packedBytesMax + self.comparison.rawValue.packedBytesMax
            + self.values.packedBytesMax + 5 * fieldBytesMax
    }
}

extension Serve: Packed {
    /// At least as many bytes as it takes on the wire.
    package var packedBytesMax: Int {
        switch self {
        case .variation(let name): name.packedBytesMax
        case .split(let split): split.packedBytesMax + fieldBytesMax
        }
    }
}
