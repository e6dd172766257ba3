package import BanderaWire

/// An enum that travels as a generated one.
package protocol WireEnum: CaseIterable, Equatable {
    associatedtype Raw: RawRepresentable<UInt32>, Equatable

    /// The C form.
    var raw: Raw { get }
}

extension WireEnum {
    /// Reads the C form: a newer peer's value is refused with its message.
    package init(_ raw: Raw) throws(WireError) {
        guard let value = Self.allCases.first(where: { $0.raw == raw }) else {
            let message =
                raw.rawValue == 0
                ? "a field of the enum \(Self.self) is not set; give it one of its values"
                : "unknown \(Self.self) \(raw.rawValue)"
            throw WireError(code: .outOfRange, message: message)
        }
        self = value
    }
}

/// An enum that is shown to people, and by which nothing is decided.
package protocol TolerantWireEnum: CaseIterable, Equatable {
    associatedtype Raw: Equatable

    /// What is not said, or said by a newer peer.
    static var unnamed: Self { get }

    /// The C form.
    var raw: Raw { get }
}

extension TolerantWireEnum {
    /// Reads the C form.
    package init(_ raw: Raw) { self = Self.allCases.first { $0.raw == raw } ?? .unnamed }
}
