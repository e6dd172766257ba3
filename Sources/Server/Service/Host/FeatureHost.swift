package import BanderaClientProtocol
package import BanderaWire
package import FlagStore
package import Flags
package import Ledger
internal import Logging

/// The node or relay behind a feature.
///
/// Any task can use it. Each function throws if the task is cancelled, and after the host has stopped.
package protocol FeatureHost: Sendable {
    var node: NodeProfile { get }
    var runtime: any Runtime { get }
    /// The cluster's time.
    var now: Timestamp { get }

    /// The replicated state that this node has applied.
    func state() async throws(Status) -> FlagStore
    /// The health of all nodes.
    func nodes() async throws(Status) -> NodesReport

    /// Replicates a write, and returns the state machine's result once `state()` contains it.
    ///
    /// - Parameter work: that of applying it, if it is estimated already.
    /// - Throws: if the write was not logged; with the code `unknown` or `cancelled`, it may have been.
    func commit(
        _ write: WriteRequest,
        work: Int?,
        as caller: Caller,
        claim: KeyClaim?
    ) async throws(Status) -> Outcome

    /// Reads the record store on another thread, once it contains `revision`.
    func records<Found: Sendable>(
        atLeast revision: Revision,
        _ read: @escaping @Sendable (Ledger) throws(Status) -> Found
    ) async throws(Status) -> Found

    /// Runs `work` on another thread.
    func compute<Found: Sendable>(
        _ workload: Workload,
        _ work: @escaping @Sendable () throws(Status) -> Found
    ) async throws(Status) -> Found
}

/// A kind of computation; each has its own threads, on which organizations take turns.
package enum Workload: Sendable {
    /// Lists and statistics, which take milliseconds.
    case query(of: String)
    /// Plans and files, which can take seconds.
    case plan(of: String)
    /// Evaluations that are too costly for an event loop. Any visitor of a web page can ask for them.
    case evaluation(of: String)
    /// The preparation of an urgent write.
    case rollback(of: String)
    /// The encoding of a large response.
    case encoding
    /// Reads of files, such as backups.
    case io
}

extension FeatureHost {
    /// Replicates a write without an idempotency key; by default, in the node's own name.
    package func commit(
        _ write: WriteRequest,
        as caller: Caller? = nil
    ) async throws(Status) -> Outcome {
        try await self.commit(
            write,
            work: nil,
            as: caller ?? Caller(node: self.node.id),
            claim: nil
        )
    }
}

extension Outcome {
    /// Returns the revision of the change, or throws its refusal.
    @discardableResult
    package func get() throws(Status) -> Revision {
        switch self {
        case .done(let revision): revision
        case .refused(let refusal): throw Status(refusal)
        }
    }
}

extension FeatureHost {
    /// Reads the history for background work, which tries again later; `nil` if it cannot be read now.
    package func readHistory<Found: Sendable>(
        of store: FlagStore,
        _ find: @escaping @Sendable (Ledger) throws -> Found
    ) async -> Found? {
        try? await self.records(atLeast: store.applied) { ledger -> Found? in
            do {
                return try find(ledger)
            } catch {
                self.node.logger.error("cannot read the history", metadata: ["error": "\(error)"])
                return nil
            }
        }
    }
}
