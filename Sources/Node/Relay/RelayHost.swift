internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Node
internal import Service

/// The host of the methods that a relay answers: it has threads, but no log and no records.
struct RelayHost: FeatureHost {
    let node: NodeProfile
    let runtime: any Runtime
    let time: NodeTime
    let workers: Workers

    var now: Timestamp { self.time.now }

    func compute<Found: Sendable>(
        _ workload: Workload,
        _ work: @escaping @Sendable () throws(Status) -> Found
    ) async throws(Status) -> Found {
        try await self.workers.run(workload, work)
    }

    func state() throws(Status) -> FlagStore { throw .notOnRelay }

    func nodes() throws(Status) -> NodesReport { throw .notOnRelay }

    func commit(
        _ write: WriteRequest,
        work: Int?,
        as caller: Caller,
        claim: KeyClaim?
    ) throws(Status) -> Outcome { throw .notOnRelay }

    func records<Found: Sendable>(
        atLeast revision: Revision,
        _ read: @escaping @Sendable (Ledger) throws(Status) -> Found
    ) throws(Status) -> Found { throw .notOnRelay }
}
