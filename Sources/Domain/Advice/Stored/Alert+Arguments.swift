internal import FlagStore
package import Flags

extension Alert {
    /// The message, as an entry with its arguments.
    package var phrase: Phrase {
        let entries: [Phrase] =
            switch self.kind {
            case .emergencyRollback: [.alertRollbackBecause, .alertRollback]
            case .rollback: [.alertRestore]
            case .releaseStopped:
                self.isAboutSchedule ? [.changeSetFailed] : [.alertReleaseEnded, .releaseHeld]
            }
        return Phrase(stored: self.message, among: entries)
    }

    /// The start of the reason for an emergency rollback; empty for other alerts.
    package var rollbackReason: String {
        self.phrase.arguments(if: .alertRollbackBecause)?[3].literal ?? ""
    }
}

extension Phrase {
    /// The moment that an argument stands for.
    package var time: Timestamp? {
        self.literal.flatMap { $0.contains("T") ? try? Timestamp(parsing: $0) : nil }
    }
}
