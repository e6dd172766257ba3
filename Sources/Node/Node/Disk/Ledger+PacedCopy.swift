internal import Glibc
internal import Ledger

extension Ledger {
    /// Copies the record store at a limited rate, so that the copy does not delay the log's syncs.
    func copy(
        to path: String,
        bytesPerSecond: UInt64,
        while isWanted: () -> Bool
    ) throws(LedgerError) -> LedgerCopy {
        var pace = CopyPace(bytesPerSecond: bytesPerSecond, now: DurationRecorder.now)
        return try self.copy(to: path) { progress in
            guard isWanted() else { return false }
            let wait = pace.wait(having: progress.copiedBytes, now: DurationRecorder.now)
            if !progress.mustHurry { Self.pause(nanoseconds: wait) }
            return true
        }
    }

    private static func pause(nanoseconds wait: UInt64) {
        guard wait > 0 else { return }
        var pause = timespec(
            tv_sec: Int(wait / 1_000_000_000),
            tv_nsec: Int(wait % 1_000_000_000)
        )
        unsafe nanosleep(&pause, nil)
    }
}

/// Keeps a copy at its rate.
///
/// The time that copying and syncing take counts, so only the rest is waited.
struct CopyPace {
    /// How far a copy may fall behind and catch up afterwards, such as during a sync, in nanoseconds.
    private static let slack: UInt64 = 100_000_000

    private let bytesPerSecond: UInt64
    private var copied: UInt64 = 0
    /// When the bytes so far may have been copied, in nanoseconds.
    private var due: UInt64

    init(bytesPerSecond: UInt64, now: UInt64) {
        precondition(bytesPerSecond > 0, "a copy needs a rate")
        self.bytesPerSecond = bytesPerSecond
        self.due = now
    }

    /// How many nanoseconds to wait, now that `bytes` are copied in all.
    mutating func wait(having bytes: UInt64, now: UInt64) -> UInt64 {
        let share = UInt64(Double(bytes - self.copied) / Double(self.bytesPerSecond) * 1e9)
        self.copied = bytes
        self.due = max(self.due + share, now - min(now, Self.slack))
        return self.due - min(self.due, now)
    }
}
