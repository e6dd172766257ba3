internal import BanderaChecksum
internal import Flags
internal import SQLite
internal import Synchronization

/// The ledger's own file, held at one revision, so that it can be sent without a copy.
///
/// A checkpoint never moves a page past the oldest reader. While a read transaction lasts that began
/// with everything in the file, the file therefore stays as it is, and new batches gather in the
/// write-ahead log. The ledger ends the pin when that log gets too long, and when it closes.
package final class PinnedLedger: Sendable {
    private let path: String
    private let revision: Revision
    private let pageBytes: Int
    private let bytes: Int
    private let limits: LedgerLimits
    /// The read transaction, or why it is over.
    private let reader: Mutex<Result<ConnectionPool, LedgerError>>

    fileprivate init(path: String, limits: LedgerLimits) throws {
        let reader = Ledger.readers(1, path: path, limits: limits)
        let (revision, pageBytes, pages) = try reader.use { database in
            try database.execute(sql: "BEGIN")
            return (
                try Ledger.applied(database),
                try database.value(Int.self, sql: "PRAGMA page_size") ?? limits.pageBytes,
                try database.value(Int.self, sql: "PRAGMA page_count") ?? 0
            )
        }
        self.path = path
        self.revision = revision
        self.pageBytes = pageBytes
        self.bytes = pages * pageBytes
        self.limits = limits
        self.reader = Mutex(.success(reader))
    }

    /// Reads everything once, for the checksum; throws `cancelled` as soon as `isWanted` is false.
    package func summary(while isWanted: () -> Bool = { true }) throws(LedgerError) -> LedgerCopy {
        var hash = XXH64()
        for offset in stride(from: 0, to: self.bytes, by: self.limits.copySliceBytes) {
            guard isWanted() else {
                throw LedgerError(.cancelled, "\(self.path): a copy was cancelled")
            }
            let slice = try self.read(self.limits.copySliceBytes, at: offset)
            hash.update(slice.span)
        }
        return LedgerCopy(revision: self.revision, bytes: UInt64(self.bytes), checksum: hash.digest)
    }

    /// Up to `count` bytes from `offset` on, as a copy would have them; fewer at the end.
    ///
    /// Throws `logTooLong` or `cancelled` once the pin has ended.
    package func read(_ count: Int, at offset: Int) throws(LedgerError) -> [UInt8] {
        let count = min(count, self.bytes - min(offset, self.bytes))
        var bytes: [UInt8]
        do {
            bytes = try self.reader.withLock { reader in
                try reader.get().use { try $0.readFile(count, at: offset) }
            }
        } catch {
            throw LedgerError(error, path: self.path)
        }
        for place in LedgerCopy.journalModePlaces where bytes.indices.contains(place - offset) {
            bytes[place - offset] = LedgerCopy.journalMode
        }
        return bytes
    }

    /// Lets checkpoints change the file again.
    package func release() {
        self.end(LedgerError(.cancelled, "\(self.path) is no longer held for sending"))
    }

    /// Ends the pin if a write-ahead log of `pages` is longer than a copy would let it get.
    func limit(logPages pages: Int) {
        let bytesMax = self.limits.logGrowthBytesMax(ledgerBytes: self.bytes)
        guard pages * self.pageBytes > bytesMax else { return }
        self.end(
            LedgerError(
                .logTooLong,
                "\(self.path): the write-ahead log grew by more than \(bytesMax) bytes while the "
                    + "file was being sent"
            )
        )
    }

    private func end(_ reason: LedgerError) {
        self.reader.withLock { reader in
            guard case .success(let transaction) = reader else { return }
            transaction.close()
            reader = .failure(reason)
        }
    }
}

extension Ledger {
    /// Holds the file at the revision that is recorded now, in place of any earlier pin.
    ///
    /// May be called from any thread; a batch waits for one checkpoint. Returns `nil` when a reader
    /// keeps a part of the write-ahead log out of the file: use `copy` then.
    package func pin() throws(LedgerError) -> PinnedLedger? {
        self.pinned.withLock { $0?.release() }
        return try self.useWriter { database in
            guard try database.checkpoint(.passive) else { return nil }
            let pin = try PinnedLedger(path: self.path, limits: self.limits)
            self.pinned.withLock { $0 = pin }
            return pin
        }
    }
}
