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
        let phrase = Phrase(stored: self.message, among: entries)
        guard let held = phrase.arguments(if: .releaseHeld) else { return phrase }
        return .releaseHeld(held[0], Phrase.failure(held[1].english, in: self.environment))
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
