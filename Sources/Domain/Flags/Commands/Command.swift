/// How the answer to a write names its command, such as `("remove", "plan", "FREE")`.
package typealias CommandSummary = (action: String, kind: String, name: String)

extension Command {
    /// The name of the environment of its object; empty if that belongs to none.
    public var environment: String { self.place?.environment ?? "" }

    /// Whether it is a rollback, which goes before all waiting writes.
    package var isUrgent: Bool {
        switch self {
        case .emergencyRollback, .restoreFlag: true
        case .tenancy(let command):
            if case .steer(let steering) = command.kind {
                steering.decision?.action == .rollback
            } else {
                false
            }
        default: false
        }
    }
}
