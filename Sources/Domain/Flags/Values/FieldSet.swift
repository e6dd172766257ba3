/// The name of a field of some object, as documents have it.
public protocol ObjectField: RawRepresentable<String>, CaseIterable, Hashable, Sendable {
    /// All of them, in the order of documents.
    static var inOrder: [Self] { get }

    /// Those that the first release did not have.
    static var later: FieldSet<Self> { get }

    /// Its place among them, less than 64.
    var position: Int { get }

    /// The format level of the cluster from which on there is such a field.
    ///
    /// Documents leave out those that the first release did not have when there is nothing: what they
    /// were hashed as stays the same.
    var format: UInt32 { get }
}

/// Some of an object's fields.
public struct FieldSet<Field: ObjectField>: Hashable, Sendable, ExpressibleByArrayLiteral {
    private var bits: UInt64 = 0

    /// Creates an empty set.
    public init() {}

    /// Creates a set of those that are listed.
    public init(arrayLiteral fields: Field...) { self.init(fields) }

    /// Creates a set of those that are listed.
    public init(_ fields: [Field]) {
        for field in fields { self.set(field, true) }
    }

    /// Whether there is none.
    public var isEmpty: Bool { self.bits == 0 }

    /// Those in it, in the order of documents.
    public var inOrder: [Field] {
        var rest = self.bits
        var fields: [Field] = []
        while rest != 0 {
            fields.append(Field.inOrder[rest.trailingZeroBitCount])
            rest &= rest - 1
        }
        return fields
    }

    /// The format level of the cluster from which on there are all of them.
    public var format: UInt32 {
        // Asked of every command, and hardly any has one of them.
        guard !self.isDisjoint(with: Field.later) else { return 1 }
        return self.inOrder.reduce(1) { max($0, $1.format) }
    }

    /// Whether it has a field.
    public func contains(_ field: Field) -> Bool { self.bits & 1 << UInt64(field.position) != 0 }

    /// Whether the other set has all that this one has.
    public func isSubset(of other: Self) -> Bool { self.bits & ~other.bits == 0 }

    /// The fields of both.
    public func union(_ other: Self) -> Self {
        var all = self
        all.bits |= other.bits
        return all
    }

    /// Whether no field is in both.
    public func isDisjoint(with other: Self) -> Bool { self.bits & other.bits == 0 }

    /// Puts a field in.
    public mutating func insert(_ field: Field) { self.bits |= 1 << UInt64(field.position) }

    /// Takes out what is in the other set.
    public mutating func subtract(_ other: Self) { self.bits &= ~other.bits }

    /// Puts a field in, or takes it out.
    public mutating func set(_ field: Field, _ isIn: Bool) {
        let bit: UInt64 = 1 << UInt64(field.position)
        if isIn { self.bits |= bit } else { self.bits &= ~bit }
    }
}

/// An object that can be looked at field by field.
public protocol Fielded {
    /// The names of its fields.
    associatedtype Field: ObjectField

    /// A field as it is in documents; null when there is nothing, and when it has no such field.
    func value(of field: Field) -> Value

    /// Writes a field with its name, if it has such a field; a sparse object has none that is empty.
    func write(_ field: Field, to json: inout JSONWriter, isSparse: Bool)

    /// The fields that have other bytes than those of `other`.
    func changes(since other: Self) -> FieldSet<Field>
}

extension Fielded {
    /// The format level of the cluster from which on there are all fields that say something.
    public var format: UInt32 {
        Field.later.inOrder.reduce(1) { level, field in
            field.format <= level || self.value(of: field).isNothing ? level : field.format
        }
    }
}
