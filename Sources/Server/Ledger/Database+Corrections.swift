internal import BanderaChecksum
internal import FlagStore
internal import Flags
internal import SQLite

extension Database {
    /// Writes the records up to the last one at which the replicated time was corrected or that
    /// prunes, and returns the rest.
    ///
    /// Pruning must see exactly the records before it.
    ///
    /// Usage is forgotten by that time, a few rows with each batch, and each node makes its own batches.
    /// So all that the wrong time has ended is forgotten before the time goes back: otherwise one node
    /// would keep rows that another has forgotten.
    func writeInParts(_ batch: [LedgerRecord], hash: @escaping HashFunction) throws -> LedgerBatch {
        let transaction = LedgerTransaction(self, hash: hash)
        var clock = try Ledger.time(self)
        var start = batch.startIndex
        for index in batch.indices {
            let time = batch[index].time
            if time < clock {
                try transaction.write(LedgerBatch(Array(batch[start..<index])))
                try self.forgetUsage(at: clock, countMax: .max)
                var sweep = UsageSweep()
                _ = try sweep.step(in: self, at: clock, countMax: .max)
                start = index
            }
            clock = time
            if let pruning = batch[index].pruning {
                try transaction.write(LedgerBatch(Array(batch[start...index])))
                try self.prune(pruning, hash: hash)
                start = index + 1
            }
        }
        return LedgerBatch(start == batch.startIndex ? batch : Array(batch[start...]))
    }
}
