internal import FlagStore
package import Flags

extension HistoryRow {
    /// Consequences of a flag's change that its difference does not show.
    package func warnings(causedBy command: Command, at now: Timestamp) -> [Phrase] {
        guard let before = self.before else { return [] }
        var warnings: [Phrase] = []
        if let end = self.after.end, end != before.end, end <= now {
            warnings.append(.endDatePassed(before.key))
        }
        if before.experiment != nil, self.after.experiment == nil, !command.stopsExperiment {
            warnings.append(.experimentEndsToo(before.key))
        }
        if let id = before.release, self.after.release == nil, self.action == .rollback {
            warnings.append(.releaseEndsToo(id, before.key))
        }
        return warnings
    }
}

extension Command {
    fileprivate var stopsExperiment: Bool {
        if case .tenancy(let command) = self, case .stopExperiment = command.kind {
            true
        } else {
            false
        }
    }
}

extension Phrase {
    fileprivate static let releaseEndsToo = Phrase(
        en: "this also ends release {0} of flag {1}",
        es: "esto también termina el lanzamiento {0} del flag {1}"
    )
}
