internal import Measurement
internal import NIOCore
internal import Service

/// The threads that a node owns.
struct NodeThreads: Sendable {
    let consensusGroup: any EventLoopGroup
    let clientGroup: any EventLoopGroup
    let log: LogThread
    let ledger: LedgerThread
    let workers: Workers
    let events: EventService
    /// Applies large change sets.
    let applier: JobThread
    /// Writes the `UptimeFile` and the `KnownMembers`.
    let marks: JobThread
    let source: SnapshotSource
    let sink: SnapshotSink
    let backups: BackupCopier

    /// The threads that every write or call needs.
    var watched: [ThreadWatch.Subject] {
        let consensus = self.consensusGroup.next()
        let clients = self.clientGroup.makeIterator().enumerated().map { index, loop in
            ThreadWatch.Subject(name: "client-\(index)") { loop.execute($0) }
        }
        return clients + [
            ThreadWatch.Subject(name: "consensus") { consensus.execute($0) },
            ThreadWatch.Subject(name: "log") { [log] in log.ping($0) },
            ThreadWatch.Subject(name: "records") { [ledger] in ledger.ping($0) },
        ]
    }

    /// The order matters: nobody may be left who gives work to a thread that has ended.
    func stop(on runtime: any NodeRuntime) async {

        await self.workers.stop()
        await self.events.stop()

        await self.applier.stop()
        await self.marks.stop()
        await self.sink.stop()
        await self.log.stop()
        await self.backups.stop()
        // Gives work to the record store's thread.
        await self.source.stop()
        await self.ledger.stop()
        await runtime.stop(self.clientGroup)
        await runtime.stop(self.consensusGroup)
    }
}
