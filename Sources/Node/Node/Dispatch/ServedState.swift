package import BanderaClientProtocol
package import BanderaWire
package import FlagStore
package import Flags
package import Service

/// A copy of the replicated state that calls are answered from: that of a node, or a relay's environment.
package protocol ServedState: AnyObject {
    var shared: SharedStore { get }
    /// Whether it is cut off from the cluster or behind it.
    var isBehind: Bool { get }
    /// Whether it may be old: it is behind, or cannot tell yet.
    var isStale: Bool { get }

    /// Runs `proceed` once the state contains every write that was acknowledged before now; ends the call if that fails.
    func whenCurrent(for call: any ServiceCall, _ proceed: @escaping (Revision) -> Void)
}

extension ServedState {
    /// Whether a call can be answered without waiting.
    func isReadable(_ freshness: Freshness) -> Bool {
        !freshness.isLinearizable && freshness.atLeast <= self.shared.store.applied
    }

    /// Runs `proceed` once the state is as new as the call demands; ends the call if either fails.
    package func whenReadable(
        _ freshness: Freshness,
        for call: any ServiceCall,
        _ proceed: @escaping () throws(Status) -> Void
    ) {
        let run = { (current: Revision) in
            do throws(Status) {
                // The revision is mistyped, or from before the cluster was restored.
                guard freshness.atLeast <= max(current, self.shared.store.applied) else {
                    throw .notYet(freshness.atLeast, current)
                }
                try proceed()
            } catch {
                call.refuse(error)
            }
        }
        if self.isReadable(freshness) { run(.zero) } else { self.whenCurrent(for: call, run) }
    }
}

extension ServiceCall {
    /// Ends the call with the failure of work that it waited for, unless the call was abandoned.
    ///
    /// The door that abandons a call also ends it, with the real cause.
    package func fail(_ status: Status) { if status.code != .cancelled { self.refuse(status) } }
}
