internal import BanderaReleases
internal import FlagStore
package import Flags
internal import Merging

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
        if case .updateFlag = command, case let rows = self.unlisted(since: before), !rows.isEmpty {
            warnings.append(.overrideOutlastsTarget(before.key, rows.phrase { $1 }))
        }
        let sides = [
            (before.onVariation, self.after.onVariation),
            (before.offVariation, self.after.offVariation),
        ]
        if case .updateFlag = command, self.after.experiment == before.experiment {
            for (old, new) in sides where old != new {
                let rows = self.after.recipientRows.filter { $0.variation == old }
                if !rows.isEmpty {
                    warnings.append(.keepsVariation(before.key, old, rows.phrase { $1 }))
                }
            }
        }
        return warnings
    }

    /// The overrides that repeated a target which has ended.
    private func unlisted(since before: Flag) -> [RecipientRow] {
        let flag = self.after
        guard !flag.targeting.overrides.isEmpty, flag.targeting.targets != before.targeting.targets
        else { return [] }
        let ended = before.targetsAsOverrides.subtracting(
            flag.withListsInPlace().targetsAsOverrides
        )
        return flag.rankedOverrides.map { $0.filter(ended.contains) }.filter { !$0.isEmpty }
            .compactMap { RecipientRow(.overrides($0), of: flag) }
    }
}

extension Flag {
    /// The warning about the exceptions before which it has put the override of a plan.
    package func warnings(aboutPlanOverridesSince before: Flag) -> [Phrase] {
        let plans = Override.changes(from: before.allOverrides, to: self.targeting.overrides).set
            .filter { $0.level == .plan && self.isOn($0.variation) }
        guard !plans.isEmpty, let row = RecipientRow(.overrides(plans), of: self) else { return [] }
        let overruled = self.recipientRows.drop { !$0.givesToPlans }.filter {
            $0.isException && !$0.group.condition.isEmpty
                && !$0.group.condition.excludes(row.group.condition)
        }
        return overruled.isEmpty ? [] : [.overrulesExceptions(self.key, overruled.phrase { $1 })]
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
    fileprivate static let overrulesExceptions = Phrase(
        en:
            "the override gives flag {0} to the whole plan, although it is off for {1}; to keep that, turn the flag off for them again afterward",
        es:
            "el override da el flag {0} a todo el plan, aunque está apagado para {1}; para conservar eso, vuelve a apagar el flag para ellos después"
    )
    fileprivate static let overrideOutlastsTarget = Phrase(
        en: "an override still decides flag {0} for {1}; 'flag override remove' ends it",
        es: "un override sigue decidiendo el flag {0} para {1}; 'flag override remove' lo quita"
    )
    fileprivate static let keepsVariation = Phrase(
        en: "flag {0} still serves {1} to {2}; --value and --default move such users too",
        es:
            "el flag {0} sigue sirviendo {1} para {2}; --value y --default también mueven a esos usuarios"
    )
    fileprivate static let releaseEndsToo = Phrase(
        en: "this also ends release {0} of flag {1}",
        es: "esto también termina el lanzamiento {0} del flag {1}"
    )
}
