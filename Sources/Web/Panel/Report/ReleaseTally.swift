internal import Flags
internal import Ledger

/// The features that were released and rolled back in a period.
struct ReleaseTally {
    /// Flags that became active and enabled; each counts once.
    private(set) var released: Set<FlagKey> = []
    /// The last incident of each flag, newest first.
    private(set) var rollbacks: [Activations.Event] = []
    /// For a flag that its rollback turned off, the time at which it was turned on again.
    private(set) var returns: [FlagKey: Timestamp] = [:]

    init(_ history: Activations, in range: Range<Timestamp>) {
        var incidents: [FlagKey: Activations.Event] = [:]
        for event in history.events.reversed() where event.time >= range.lowerBound {
            let isOff = incidents[event.flag]?.change == -1 && self.returns[event.flag] == nil
            // Restoring a flag after its rollback is recorded as a rollback too, but it is no incident.
            if event.change > 0 {
                if isOff { self.returns[event.flag] = event.time }
                if event.rollbackReason == nil, range.contains(event.time) {
                    self.released.insert(event.flag)
                }
            } else if event.rollbackReason != nil, range.contains(event.time), !isOff {
                (incidents[event.flag], self.returns[event.flag]) = (event, nil)
            }
        }
        self.rollbacks = incidents.values.sorted { $0.revision > $1.revision }
    }
}
