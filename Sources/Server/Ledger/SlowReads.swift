internal import Synchronization

/// Keeps the results of slow reads for a short time.
///
/// Live pages repeat their reads after every commit. A result is reused for 20 times as long as it
/// took, so a repeated read occupies a reader for about 5 % of the time. Quick reads are never reused.
package final class SlowReads: Sendable {
    private struct Entry {
        let key: any Sendable
        let result: any Sendable
        let expiry: ContinuousClock.Instant
    }

    private static let slow = Duration.milliseconds(20)
    private static let ageMax = Duration.seconds(30)
    private static let entriesMax = 64

    private let entries = Mutex<[Entry]>([])
    private let now: @Sendable () -> ContinuousClock.Instant

    package init(now: @escaping @Sendable () -> ContinuousClock.Instant = { .now }) {
        self.now = now
    }

    /// Returns a recent result for `key`, or calls `read`.
    package func result<Key: Equatable & Sendable, Found: Sendable>(
        for key: Key,
        _ read: () throws(LedgerError) -> Found
    ) throws(LedgerError) -> Found {
        let start = self.now()
        let recent = self.entries.withLock { entries in
            entries.removeAll { $0.expiry <= start }
            return entries.last { $0.key as? Key == key }
        }
        if let recent, let result = recent.result as? Found { return result }
        let result = try read()
        let end = self.now()
        guard end - start >= Self.slow else { return result }
        let expiry = end + min((end - start) * 20, Self.ageMax)
        self.entries.withLock { entries in
            if entries.count == Self.entriesMax { entries.removeFirst() }
            entries.append(Entry(key: key, result: result, expiry: expiry))
        }
        return result
    }
}
