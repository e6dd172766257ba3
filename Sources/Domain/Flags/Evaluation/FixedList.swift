/// An immutable list whose elements are read where they lie.
///
/// Reading from an `Array` retains the array and the element. These atomic operations cost more than
/// most clauses do.
@safe struct FixedList<Element: ~Copyable & Sendable>: ~Copyable, @unchecked Sendable {
    /// Initialized once, never changed, and freed with the list.
    private let storage: UnsafeMutablePointer<Element>
    let indices: Range<Int>

    /// Makes one element from each of `sources`.
    init<Source>(_ sources: [Source], _ make: (Source) -> Element) {
        unsafe self.storage = .allocate(capacity: sources.count)
        self.indices = sources.indices
        for index in sources.indices {
            unsafe (self.storage + index).initialize(to: make(sources[index]))
        }
    }

    deinit {
        unsafe self.storage.deinitialize(count: self.indices.count)
        unsafe self.storage.deallocate()
    }

    subscript(index: Int) -> Element {
        unsafeAddress {
            precondition(self.indices.contains(index), "index out of range")
            return unsafe UnsafePointer(self.storage + index)
        }
    }
}
