internal import Glibc
internal import Ledger

extension Ledger {
    /// Copies the record store at a limited rate, so that the copy does not delay the log's syncs.
    func copy(
        to path: String,
        bytesPerSecond: UInt64,
        while isWanted: () -> Bool
    ) throws(LedgerError) -> LedgerCopy {
        var copied: UInt64 = 0
        return try self.copy(to: path) { progress in
            guard isWanted() else { return false }
            if !progress.mustHurry {
                Self.pause(after: progress.copiedBytes - copied, bytesPerSecond: bytesPerSecond)
            }
            copied = progress.copiedBytes
            return true
        }
    }

    private static func pause(after bytes: UInt64, bytesPerSecond: UInt64) {
        let nanoseconds = bytes.multipliedFullWidth(by: 1_000_000_000)
        guard nanoseconds.high < bytesPerSecond else { return }
        let wait = bytesPerSecond.dividingFullWidth(nanoseconds).quotient
        var pause = timespec(
            tv_sec: Int(wait / 1_000_000_000),
            tv_nsec: Int(wait % 1_000_000_000)
        )
        unsafe nanosleep(&pause, nil)
    }
}
