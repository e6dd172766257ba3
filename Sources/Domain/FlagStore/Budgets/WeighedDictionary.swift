/// A `PersistentDictionary` with the sum of the weights of its values.
///
/// Every change passes through it, so no command can forget to count one.
struct WeighedDictionary<Key: Hashable & Sendable, Value: Weighed & Sendable>: Sendable {
    private(set) var base: PersistentDictionary<Key, Value> = [:]
    private(set) var weight = 0

    var count: Int { self.base.count }

    var isEmpty: Bool { self.base.isEmpty }

    /// In no order.
    var keys: some Collection<Key> { self.base.keys }

    /// In no order.
    var values: some Sequence<Value> { self.base.values }

    subscript(key: Key) -> Value? {
        @inline(__always) get { self.base[key] }
        _modify {
            var value = self.base[key]
            let before = value?.weight ?? 0
            defer {
                self.weight += (value?.weight ?? 0) - before
                self.base[key] = value
            }
            yield &value
        }
    }

    @discardableResult
    mutating func removeValue(forKey key: Key) -> Value? {
        let value = self.base.removeValue(forKey: key)
        self.weight -= value?.weight ?? 0
        return value
    }
}

extension WeighedDictionary: ExpressibleByDictionaryLiteral {
    init(dictionaryLiteral elements: (Key, Value)...) {
        for (key, value) in elements { self[key] = value }
    }
}

extension WeighedDictionary: Sequence {
    var underestimatedCount: Int { self.count }

    func makeIterator() -> PersistentDictionary<Key, Value>.Iterator { self.base.makeIterator() }
}
