internal import Flags
internal import Ledger

/// The features that were released and rolled back in a period.
struct ReleaseTally {
    /// Flags that became active and enabled; each counts once.
    private(set) var released: Set<FlagKey> = []
    /// The last rollback of each flag, newest first.
    private(set) var rollbacks: [Activations.Event] = []

    init(_ history: Activations, in range: Range<Timestamp>) {
        var rolledBack: Set<FlagKey> = []
        for event in history.events where range.contains(event.time) {
            if event.rollbackReason == nil {
                if event.change > 0 { self.released.insert(event.flag) }
            } else if rolledBack.insert(event.flag).inserted {
                self.rollbacks.append(event)
            }
        }
    }
}
