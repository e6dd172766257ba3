package import BanderaWire

/// A Swift value that travels as a message, by itself or in another.
///
/// `proto/generate` writes most conformances.
package protocol WireStruct {
    /// The C form.
    associatedtype Raw

    /// Makes the C form a message without contents.
    static func initialize(_ message: UnsafeMutablePointer<Raw>?)

    /// Sets the fields of the C form.
    func fill(_ message: inout Raw, in arena: Arena)

    /// Reads and checks the C form.
    init(_ message: UnsafePointer<Raw>) throws(WireError)
}

extension WireStruct {
    /// Makes the C form.
    package func build(in arena: Arena) -> UnsafeMutablePointer<Raw> {
        arena.message(Self.initialize) { self.fill(&$0, in: arena) }
    }
}

/// One that is not sent when nothing is in it.
package protocol OmittedWireStruct: WireStruct, Equatable {
    /// What stands for a message that is not there.
    static var empty: Self { get }
}

extension OmittedWireStruct {
    /// Makes the C form; `nil` when nothing is in it.
    package func buildUnlessEmpty(in arena: Arena) -> UnsafeMutablePointer<Raw>? {
        self == .empty ? nil : self.build(in: arena)
    }
}

extension Arena {
    /// Makes the C forms of a repeated field; `nil` when there are none.
    package func messages<Item: WireStruct>(
        _ items: [Item]
    ) -> UnsafeMutablePointer<UnsafeMutablePointer<Item.Raw>?>? {
        self.messages(items, Item.initialize) { $0.fill(&$1, in: self) }
    }
}

/// Reads a message that must be there.
package func readMessage<Item: WireStruct>(
    _ message: UnsafeMutablePointer<Item.Raw>?,
    _ field: String
) throws(WireError) -> Item {
    try Item(try require(message, field))
}

/// Reads a message; `nil` when it is not there.
package func readMessageIfAny<Item: WireStruct>(
    _ message: UnsafeMutablePointer<Item.Raw>?
) throws(WireError) -> Item? {
    guard let message else { return nil }
    return try Item(UnsafePointer(message))
}

/// Reads a message; nothing is in one that is not there.
package func readMessageOrEmpty<Item: OmittedWireStruct>(
    _ message: UnsafeMutablePointer<Item.Raw>?
) throws(WireError) -> Item {
    guard let message else { return .empty }
    return try Item(UnsafePointer(message))
}

/// Reads the messages of a repeated field.
package func readMessages<Item: WireStruct>(
    _ count: Int,
    _ array: UnsafeMutablePointer<UnsafeMutablePointer<Item.Raw>?>?,
    max: Int,
    _ field: String
) throws(WireError) -> [Item] {
    try readMessages(count, array, max: max, field) { (message) throws(WireError) -> Item in
        try Item(message)
    }
}
