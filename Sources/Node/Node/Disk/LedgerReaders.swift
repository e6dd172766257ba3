internal import Ledger
internal import NIOPosix

/// The threads that read the record store, so that whoever looks into the past holds up nobody who
/// writes.
struct LedgerReaders {
    private let pool = NIOThreadPool(numberOfThreads: NodeLimits.recordReaders)

    init() { self.pool.start() }

    /// Runs a read as soon as a thread is free.
    func perform(_ read: LedgerThread.Read, on ledger: Ledger) {
        self.pool.submit { state in
            if case .active = state { read.perform(ledger) } else { read.perform(nil) }
        }
    }

    /// Waits for the reads that run, tells the others that they were not made, and ends the threads.
    func stop() { try? self.pool.syncShutdownGracefully() }
}
