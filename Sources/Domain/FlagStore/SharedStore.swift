/// A store behind one reference, for code that runs for each request.
///
/// Copying a store retains each of its tables.
package final class SharedStore: Sendable {
    package let store: FlagStore

    package init(_ store: FlagStore) { self.store = store }
}
