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
        // Inlined, `table[key]?.field` loads that field alone.
        @inline(__always) get {
            guard let box = self.tree.box(for: key) else { return nil }
            return Self.typed(box).value
        }
        set { self.tree.set(newValue.map { Box.holding($0) }, for: key) }
        _modify {
            let box = self.uniqueBox(for: key)
            var value = box?.take()
            defer {
                if let box, let changed = value.take() {
                    box.put(changed)
                } else if box != nil || value != nil {
                    self[key] = value
                }
            }
            yield &value
        }
    }

    package subscript(key: Key, default initial: @autoclosure () -> Value) -> Value {
        get { self[key] ?? initial() }
        _modify {
            let box = self.uniqueBox(for: key)
            var value = box?.take() ?? initial()
            defer { if let box { box.put(value) } else { self[key] = value } }
            yield &value
        }
    }

    /// Reads a value in place; the subscript copies all of it to pass it to a function.
    @inline(__always) func read<Part>(_ key: Key, _ part: (borrowing Value) -> Part) -> Part? {
        guard let box = self.tree.box(for: key) else { return nil }
        return unsafe Self.typed(box).withUnsafeMutablePointerToElements { unsafe part($0.pointee) }
    }

    @discardableResult
    package mutating func removeValue(forKey key: Key) -> Value? {
        defer { self[key] = nil }
        return self[key]
    }

    private mutating func uniqueBox(for key: Key) -> Box<Value>? {
        self.tree.uniqueBox(for: key) { Box.holding(Self.typed($0).value) }.map(Self.typed)
    }

    private static func typed(_ box: AnyObject) -> Box<Value> {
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
        fileprivate var boxes: TreeDictionary<Key, AnyObject>.Iterator

        package mutating func next() -> (key: Key, value: Value)? {
            guard let (key, box) = BoxTree.next(&self.boxes) else { return nil }
            return (key, PersistentDictionary.typed(box).value)
        }
    }

    package var underestimatedCount: Int { self.count }

    package func makeIterator() -> Iterator { Iterator(boxes: self.tree.boxes.makeIterator()) }
}

/// The operations that do not depend on the type of the values; inlining would repeat them for each.
///
/// Boxes are copied on write, so threads can share them.
private struct BoxTree<Key: Hashable & Sendable>: @unchecked Sendable {
    var boxes: TreeDictionary<Key, AnyObject> = [:]

    @inline(never) func box(for key: Key) -> AnyObject? {
        // The tree would hash the key first.
        self.boxes.isEmpty ? nil : self.boxes[key]
    }

    @inline(never) mutating func set(_ box: AnyObject?, for key: Key) {
        self.boxes.updateValue(forKey: key) { $0 = box }
    }

    /// A box that no copy of the dictionary has, so that it may be changed.
    @inline(never) mutating func uniqueBox(
        for key: Key,
        copy: (AnyObject) -> AnyObject
    ) -> AnyObject? {
        self.boxes.updateValue(forKey: key) { box in
            if !isKnownUniquelyReferenced(&box) { box = box.map(copy) }
            return box
        }
    }

    @inline(never) static func next(
        _ iterator: inout TreeDictionary<Key, AnyObject>.Iterator
    ) -> (key: Key, value: AnyObject)? { iterator.next() }
}

/// One value, which is taken out during a change; the header says whether it is there.
///
/// An optional property would do, but the compiler copies all of an optional to read a part of it.
private final class Box<Value>: ManagedBuffer<Bool, Value> {
    static func holding(_ value: Value) -> Box {
        let box = unsafe unsafeDowncast(
            Self.create(minimumCapacity: 1) { _ in false },
            to: Box.self
        )
        box.put(value)
        return box
    }

    deinit {
        unsafe self.withUnsafeMutablePointers { isFull, place in
            if unsafe isFull.pointee { unsafe place.deinitialize(count: 1) }
        }
    }

    @inline(__always) var value: Value {
        unsafe self.withUnsafeMutablePointerToElements { unsafe $0.pointee }
    }

    /// Only for the sole owner, which must `put` a value back or drop the box.
    func take() -> Value {
        unsafe self.withUnsafeMutablePointers { isFull, place in
            unsafe isFull.pointee = false
            return unsafe place.move()
        }
    }

    @inline(__always) func put(_ value: Value) {
        unsafe self.withUnsafeMutablePointers { isFull, place in
            unsafe place.initialize(to: value)
            unsafe isFull.pointee = true
        }
    }
}
