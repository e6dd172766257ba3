/// Stores a large value behind one reference, and copies it on write.
///
/// A structure is otherwise copied field by field. That takes time at each copy, and the compiler writes
/// the code for it again in every type that contains the structure.
@propertyWrapper @usableFromInline
package struct Indirect<Value> {
    @usableFromInline final class Storage {
        /// Only its sole owner changes it, whose accesses the compiler checks.
        @safe @exclusivity(unchecked) @usableFromInline var value: Value

        @inlinable init(_ value: Value) { self.value = value }
    }

    @usableFromInline var storage: Storage

    @inlinable package init(wrappedValue: Value) { self.storage = Storage(wrappedValue) }

    @inlinable package var wrappedValue: Value {
        _read { yield self.storage.value }
        _modify {
            if !isKnownUniquelyReferenced(&self.storage) { self.unshare() }
            yield &self.storage.value
        }
    }

    @inlinable @inline(never) mutating func unshare() { self.storage = Storage(self.storage.value) }
}

extension Indirect: @unchecked Sendable where Value: Sendable {}

extension Indirect: Equatable where Value: Equatable {
    @inlinable package static func == (lhs: Self, rhs: Self) -> Bool {
        lhs.wrappedValue == rhs.wrappedValue
    }
}

extension Indirect: Hashable where Value: Hashable {
    @inlinable package func hash(into hasher: inout Hasher) { hasher.combine(self.wrappedValue) }
}
