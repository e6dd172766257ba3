/// The name of an object's field in documents.
public protocol ObjectField: RawRepresentable<String>, CaseIterable, Hashable, Sendable {
    /// All fields, in document order.
    static var inOrder: [Self] { get }

    /// The fields that were added after the first release.
    static var later: FieldSet<Self> { get }

    /// The field's index in `inOrder`, which is less than 64.
    var position: Int { get }

    /// The cluster format level that introduced the field.
    ///
    /// Documents omit fields added after the first release when they are empty, so that existing
    /// hashes stay the same.
    var format: UInt32 { get }
}

/// A set of an object's fields.
public struct FieldSet<Field: ObjectField>: Hashable, Sendable, ExpressibleByArrayLiteral {
    @usableFromInline var bits: UInt64 = 0

    /// Creates an empty set.
    @inlinable public init() {}

    /// Creates a set of the given fields.
    @inlinable public init(arrayLiteral fields: Field...) { self.init(fields) }

    /// Creates a set of the given fields.
    @inlinable public init(_ fields: [Field]) {
        for field in fields { self.set(field, true) }
    }

    /// Whether the set is empty.
    @inlinable public var isEmpty: Bool { self.bits == 0 }

    /// The fields in the set, in document order.
    public var inOrder: [Field] {
        var rest = self.bits
        var fields: [Field] = []
        while rest != 0 {
            fields.append(Field.inOrder[rest.trailingZeroBitCount])
            rest &= rest - 1
        }
        return fields
    }

    /// The lowest cluster format level that supports all fields in the set.
    public var format: UInt32 {
        // Asked of every command, and hardly any has one of them.
        guard !self.isDisjoint(with: Field.later) else { return 1 }
        return self.inOrder.reduce(1) { max($0, $1.format) }
    }

    /// Returns whether the set contains `field`.
    @inlinable public func contains(_ field: Field) -> Bool {
        self.bits & 1 << UInt64(field.position) != 0
    }

    /// Returns whether `other` contains every field of this set.
    @inlinable public func isSubset(of other: Self) -> Bool { self.bits & ~other.bits == 0 }

    /// Returns the fields that are in either set.
    @inlinable public func union(_ other: Self) -> Self {
        var all = self
        all.bits |= other.bits
        return all
    }

    /// Whether no field is in both.
    @inlinable public func isDisjoint(with other: Self) -> Bool { self.bits & other.bits == 0 }

    /// Inserts a field.
    @inlinable public mutating func insert(_ field: Field) {
        self.bits |= 1 << UInt64(field.position)
    }

    /// Removes the fields that are in `other`.
    @inlinable public mutating func subtract(_ other: Self) { self.bits &= ~other.bits }

    /// Inserts or removes a field.
    @inlinable public mutating func set(_ field: Field, _ isIn: Bool) {
        let bit: UInt64 = 1 << UInt64(field.position)
        if isIn { self.bits |= bit } else { self.bits &= ~bit }
    }
}

/// An object whose fields can be read and compared individually.
public protocol Fielded {
    /// The type that names the object's fields.
    associatedtype Field: ObjectField

    /// Returns a field's value as in documents, or null if the field is unset or does not apply.
    func value(of field: Field) -> Value

    /// Writes a field's name and value, if the object has that field.
    ///
    /// If `isSparse` is true, an empty field is omitted.
    func write(_ field: Field, to json: inout JSONWriter, isSparse: Bool)

    /// Returns the fields that differ from those of `other` in a byte-wise comparison.
    func changes(since other: Self) -> FieldSet<Field>
}

extension Fielded {
    /// The lowest cluster format level that supports all non-empty fields.
    public var format: UInt32 {
        Field.later.inOrder.reduce(1) { level, field in
            field.format <= level || self.value(of: field).isNothing ? level : field.format
        }
    }
}
