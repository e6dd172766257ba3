internal import HashTreeCollections

/// A dictionary whose copies share all entries that have not changed.
///
/// Each value lies behind one reference. A change therefore copies references instead of its neighbors'
/// large structures, and the compiler specializes the tree once for each type of key, instead of once for
/// each type of value. For millions of small values, `TreeDictionary` itself needs less memory.
package struct PersistentDictionary<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private var tree = BoxTree<Key>()

    package var count: Int { self.tree.boxes.count }

    var isEmpty: Bool { self.count == 0 }

    /// In no order.
    package var keys: some Collection<Key> { self.tree.boxes.keys }

    /// In no order.
    package var values: some Sequence<Value> { self.lazy.map { $0.value } }

    package subscript(key: Key) -> Value? {
        _read {
            if let box = self.tree.box(for: key) { yield Self.typed(box).value } else { yield nil }
        }
        set { self.tree.set(newValue.map { Box($0) }, for: key) }
        _modify {
            let known = self.tree.uniqueBox(for: key)
            let box = known.map(Self.typed) ?? Box(nil)
            defer {
                let isThere = box.value != nil
                if isThere != (known != nil) { self.tree.set(isThere ? box : nil, for: key) }
            }
            yield &box.value
        }
    }

    package subscript(key: Key, default initial: @autoclosure () -> Value) -> Value {
        get { self[key] ?? initial() }
        _modify {
            let known = self.tree.uniqueBox(for: key)
            let box = known.map(Self.typed) ?? Box(nil)
            if known == nil { self.tree.set(box, for: key) }
            var value = box.value.take() ?? initial()
            defer { box.value = value }
            yield &value
        }
    }

    @discardableResult
    package mutating func removeValue(forKey key: Key) -> Value? {
        defer { self[key] = nil }
        return self[key]
    }

    private static func typed(_ box: AnyBox) -> Box<Value> {
        unsafe unsafeDowncast(box, to: Box<Value>.self)
    }
}

extension PersistentDictionary: ExpressibleByDictionaryLiteral {
    package init(dictionaryLiteral elements: (Key, Value)...) {
        for (key, value) in elements { self[key] = value }
    }
}

extension PersistentDictionary: Sequence {
    package struct Iterator: IteratorProtocol {
        fileprivate var boxes: TreeDictionary<Key, AnyBox>.Iterator

        package mutating func next() -> (key: Key, value: Value)? {
            guard let (key, box) = BoxTree.next(&self.boxes) else { return nil }
            return PersistentDictionary.typed(box).value.map { (key, $0) }
        }
    }

    package var underestimatedCount: Int { self.count }

    package func makeIterator() -> Iterator { Iterator(boxes: self.tree.boxes.makeIterator()) }
}

/// The operations that do not depend on the type of the values; inlining would repeat them for each.
private struct BoxTree<Key: Hashable & Sendable>: Sendable {
    var boxes: TreeDictionary<Key, AnyBox> = [:]

    @inline(never) func box(for key: Key) -> AnyBox? { self.boxes[key] }

    @inline(never) mutating func set(_ box: AnyBox?, for key: Key) {
        self.boxes.updateValue(forKey: key) { $0 = box }
    }

    /// A box that no copy of the dictionary has, so that it may be changed.
    @inline(never) mutating func uniqueBox(for key: Key) -> AnyBox? {
        self.boxes.updateValue(forKey: key) { box in
            if !isKnownUniquelyReferenced(&box) { box = box?.copy() }
            return box
        }
    }

    @inline(never) static func next(
        _ iterator: inout TreeDictionary<Key, AnyBox>.Iterator
    ) -> (key: Key, value: AnyBox)? { iterator.next() }
}

/// Copied on write, so threads can share it.
private class AnyBox: @unchecked Sendable {
    func copy() -> AnyBox { AnyBox() }
}

private final class Box<Value>: AnyBox, @unchecked Sendable {
    /// `nil` only during a change.
    ///
    /// Only its sole owner changes it, whose accesses the compiler checks.
    @safe @exclusivity(unchecked) var value: Value?

    init(_ value: Value?) { self.value = value }

    override func copy() -> AnyBox { Box(self.value) }
}
